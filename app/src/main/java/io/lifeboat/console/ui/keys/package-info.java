/** The window's commands and their keys. */
@NullMarked
package io.lifeboat.console.ui.keys;

import org.jspecify.annotations.NullMarked;
