/** The event log and the explanations of events. */
@NullMarked
package io.lifeboat.console.ui.dock.events;

import org.jspecify.annotations.NullMarked;
