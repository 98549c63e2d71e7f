/** The command palette. */
@NullMarked
package io.lifeboat.console.ui.shell.palette;

import org.jspecify.annotations.NullMarked;
