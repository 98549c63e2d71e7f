/** The event log and the explanations of events. */
@NullMarked
package io.lifeboat.console.ui.events;

import org.jspecify.annotations.NullMarked;
