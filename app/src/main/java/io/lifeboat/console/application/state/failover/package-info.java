/** The table of failovers: durations, unknown values, a common scale, and distributions. */
@NullMarked
package io.lifeboat.console.application.state.failover;

import org.jspecify.annotations.NullMarked;
