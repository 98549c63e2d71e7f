package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.state.alarm.Pauses;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * The times of a drill on the fact clock, and the periods that do not count.
 *
 * @param deadlineMicros when the time is up; holds and pauses of the machine postpone it
 * @param endMicros null while the drill runs
 */
public record DrillTime(
    long begunMicros,
    long nowMicros,
    long deadlineMicros,
    @Nullable Long endMicros,
    Pauses pauses,
    BusyMachine busy,
    Holds holds) {

  /** The time between two moments, without holds and pauses of the machine. */
  public long runningMicros(long sinceMicros, long untilMicros) {
    return Math.max(
        0, holds.elapsedMicros(sinceMicros, untilMicros) - pauses.pausedMicrosSince(sinceMicros));
  }

  /** This moment as the drill's clock shows it. */
  public String clock(long atMicros) {
    return ElapsedTimeFormatter.minutes(elapsedMicros(atMicros));
  }

  /** The time on the drill's clock at this moment. */
  public long elapsedMicros(long atMicros) {
    return holds.elapsedMicros(begunMicros, atMicros);
  }
}
