package io.lifeboat.console.architecture.canary.application;

import io.lifeboat.console.architecture.canary.ui.side.node.LooksAtValues;

/** Wrong on purpose: logic that knows a view. */
public record KnowsAView(LooksAtValues view) {}
