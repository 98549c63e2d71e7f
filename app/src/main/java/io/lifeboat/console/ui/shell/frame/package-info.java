/** The window's frame: the rail, the places of panels, and the footer. */
@NullMarked
package io.lifeboat.console.ui.shell.frame;

import org.jspecify.annotations.NullMarked;
