/** Time series with a fixed capacity. No JavaFX. */
@NullMarked
package io.lifeboat.console.application.state.trend;

import org.jspecify.annotations.NullMarked;
