package io.lifeboat.console.architecture.canary.application.state.reducer;

import io.lifeboat.console.architecture.canary.application.state.KnowsItsReducer;

/** A reducer for the canary that knows it. Together they are a cycle. */
public record Folds(KnowsItsReducer state) {}
