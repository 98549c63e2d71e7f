package io.lifeboat.cluster.concurrent;

import java.util.Collection;
import java.util.concurrent.TimeUnit;

/** Spaces the rounds in which every replica is asked, so that a large store is asked less often. */
public final class SamplingPace {
  /** The work may use one part in this many of the time. */
  private static final int TIME_SHARE = 10;

  /** An answer may also span a sleep of the machine. */
  private static final long MAX_MICROS = TimeUnit.SECONDS.toMicros(10);

  private SamplingPace() {}

  /**
   * The time from the start of one round to that of the next. All replicas have the same work, so
   * what one takes longer than the quickest is waiting, which does not count.
   *
   * @param answerMicros how long each answer took, without those that never came
   */
  public static long intervalMicros(Collection<Long> answerMicros) {
    long quickest = answerMicros.stream().min(Long::compare).orElse(0L);
    return Math.min(MAX_MICROS, quickest * answerMicros.size() * TIME_SHARE);
  }
}
