/** Computes the immutable state of the console from facts. No JavaFX. */
@NullMarked
package io.lifeboat.console.application.state.reducer;

import org.jspecify.annotations.NullMarked;
