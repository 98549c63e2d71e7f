package io.lifeboat.console.architecture.canary.application;

/** Wrong on purpose: deprecates a method instead of deleting it. */
public final class KeepsAnOldMethod {
  @Deprecated
  void former() {}
}
