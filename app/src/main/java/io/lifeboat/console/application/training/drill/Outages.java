package io.lifeboat.console.application.training.drill;

import org.jspecify.annotations.Nullable;

/**
 * The time without service. A short outage that the trainee neither caused nor could have ended,
 * such as an election on a busy machine, costs no points.
 *
 * @param endedMicros the length of all outages that are over
 * @param excusedMicros the part of it that costs no points
 * @param sinceMicros the start of the current outage, or null
 * @param blamedMicros the last moment without a quorum, or at which the trainee disturbed the
 *     service
 * @param writesRefusedMicros how long a ready leader refused all writes
 */
record Outages(
    long endedMicros,
    long excusedMicros,
    @Nullable Long sinceMicros,
    long blamedMicros,
    long writesRefusedMicros) {
  static final Outages NONE = new Outages(0, 0, null, Long.MIN_VALUE, 0);

  /** A cluster that has not recovered by itself after this time needs help. */
  private static final long MAX_STALL_MICROS = 15_000_000;

  /** An outage that starts this soon after a command is its effect. */
  private static final long EFFECT_MICROS = 3_000_000;

  Outages startedAt(long micros) {
    return sinceMicros != null
        ? this
        : new Outages(endedMicros, excusedMicros, micros, blamedMicros, writesRefusedMicros);
  }

  Outages endedAfter(long lengthMicros) {
    long excused = excusedMicros(lengthMicros);
    return new Outages(
        endedMicros + lengthMicros, excused, null, blamedMicros, writesRefusedMicros);
  }

  Outages blamedAt(long micros) {
    return new Outages(endedMicros, excusedMicros, sinceMicros, micros, writesRefusedMicros);
  }

  Outages withWritesRefusedFor(long micros) {
    return new Outages(
        endedMicros, excusedMicros, sinceMicros, blamedMicros, writesRefusedMicros + micros);
  }

  /** The time that costs no points, given the length of the current outage. */
  long excusedMicros(long currentMicros) {
    boolean isStall =
        sinceMicros != null
            && currentMicros < MAX_STALL_MICROS
            && blamedMicros < sinceMicros - EFFECT_MICROS;
    return excusedMicros + (isStall ? currentMicros : 0);
  }
}
