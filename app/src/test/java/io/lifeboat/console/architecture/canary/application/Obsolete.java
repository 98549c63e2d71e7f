package io.lifeboat.console.architecture.canary.application;

/** Wrong on purpose: is deprecated instead of deleted. */
@Deprecated
public final class Obsolete {}
