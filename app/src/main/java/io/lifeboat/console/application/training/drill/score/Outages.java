package io.lifeboat.console.application.training.drill.score;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The time without service. A short outage that the trainee neither caused nor could have ended,
 * such as an election on a busy machine, costs no points.
 *
 * @param endedMicros the length of all outages that are over
 * @param excusedMicros the part of it that costs no points
 * @param longestMicros the length of the longest outage that is over
 * @param sinceMicros the start of the current outage, or null
 * @param blamedMicros the last moment without a quorum, or at which the trainee disturbed the
 *     service
 * @param writesRefusedMicros how long a ready leader refused all writes
 * @param latest the last outages that are over, oldest first
 */
record Outages(
    long endedMicros,
    long excusedMicros,
    long longestMicros,
    @Nullable Long sinceMicros,
    long blamedMicros,
    long writesRefusedMicros,
    List<Period> latest) {
  static final Outages NONE = new Outages(0, 0, 0, null, Long.MIN_VALUE, 0, List.of());

  /** A cluster that has not recovered by itself after this time needs help. */
  private static final long MAX_STALL_MICROS = 15_000_000;

  /** An outage that starts this soon after a command is its effect. */
  private static final long EFFECT_MICROS = 3_000_000;

  private static final int KEPT = 16;

  record Period(long fromMicros, long toMicros) {}

  Outages startedAt(long micros) {
    return sinceMicros != null
        ? this
        : new Outages(
            endedMicros,
            excusedMicros,
            longestMicros,
            micros,
            blamedMicros,
            writesRefusedMicros,
            latest);
  }

  Outages endedAt(long micros, long lengthMicros) {
    List<Period> next =
        new ArrayList<>(latest.subList(latest.size() < KEPT ? 0 : 1, latest.size()));
    next.add(new Period(sinceMicros == null ? micros : sinceMicros, micros));
    long excused = excusedMicros(lengthMicros);
    return new Outages(
        endedMicros + lengthMicros,
        excused,
        Math.max(longestMicros, lengthMicros),
        null,
        blamedMicros,
        writesRefusedMicros,
        next);
  }

  Outages blamedAt(long micros) {
    return new Outages(
        endedMicros,
        excusedMicros,
        longestMicros,
        sinceMicros,
        micros,
        writesRefusedMicros,
        latest);
  }

  Outages withWritesRefusedFor(long micros) {
    return new Outages(
        endedMicros,
        excusedMicros,
        longestMicros,
        sinceMicros,
        blamedMicros,
        writesRefusedMicros + micros,
        latest);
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
