/** What all parts of the window share: controls, commands, texts, themes and keys. */
@NullMarked
package io.lifeboat.console.ui.kit;

import org.jspecify.annotations.NullMarked;
