/** The window's commands and their keys. */
@NullMarked
package io.lifeboat.console.ui.kit.keys;

import org.jspecify.annotations.NullMarked;
