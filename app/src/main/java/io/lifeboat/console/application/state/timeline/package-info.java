/** The timeline of a run, with periods and marks in lanes, for about an hour. No JavaFX. */
@NullMarked
package io.lifeboat.console.application.state.timeline;

import org.jspecify.annotations.NullMarked;
