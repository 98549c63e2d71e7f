/** Colour tokens, fonts and text size. */
@NullMarked
package io.lifeboat.console.ui.kit.theme;

import org.jspecify.annotations.NullMarked;
