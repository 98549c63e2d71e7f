package io.lifeboat.console.architecture.canary.application.state.reducer;

/** A reducer for the canary that knows it. */
public record Folds() {}
