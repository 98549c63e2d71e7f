/** The command palette. */
@NullMarked
package io.lifeboat.console.ui.palette;

import org.jspecify.annotations.NullMarked;
