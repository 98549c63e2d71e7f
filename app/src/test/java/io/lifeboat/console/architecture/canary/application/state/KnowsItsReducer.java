package io.lifeboat.console.architecture.canary.application.state;

import io.lifeboat.console.architecture.canary.application.state.reducer.Folds;

/** Wrong on purpose: a value that knows how it is made. */
public record KnowsItsReducer(Folds reducer) {}
