/** Access to the JavaFX thread, and its watchdog. */
@NullMarked
package io.lifeboat.console.ui.kit.fx;

import org.jspecify.annotations.NullMarked;
