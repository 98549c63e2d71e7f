/** The timeline, with lanes of nodes, faults, leadership and clients, drawn on a canvas. */
@NullMarked
package io.lifeboat.console.ui.dock.timeline;

import org.jspecify.annotations.NullMarked;
