/** Presentation mode: one caption, a pointer, and automatic demonstrations. */
@NullMarked
package io.lifeboat.console.ui.stage;

import org.jspecify.annotations.NullMarked;
