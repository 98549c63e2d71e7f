package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.linearizability.ReachedLimit.Bound;
import java.util.function.LongSupplier;

/** The budget that remains for judging one key. */
final class SearchBudget {
  private static final int LOOK_AT_CLOCK_EVERY = 1024;

  /** Thrown when a limit is reached: the verdict is not known. */
  static final class ExceededException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Bound bound;

    ExceededException(Bound bound) {
      super(bound.name(), null, false, false);
      this.bound = bound;
    }

    Bound bound() {
      return bound;
    }
  }

  private final LongSupplier nanoTime;
  private final long deadlineNanos;
  private long remainingSteps;

  SearchBudget(long configurations, long deadlineNanos, LongSupplier nanoTime) {
    this.remainingSteps = configurations;
    this.deadlineNanos = deadlineNanos;
    this.nanoTime = nanoTime;
  }

  /** Counts one examined configuration. */
  void spend() throws ExceededException {
    if (--remainingSteps < 0) {
      throw new ExceededException(Bound.CONFIGURATIONS);
    }
    if (remainingSteps % LOOK_AT_CLOCK_EVERY == 0) {
      checkTime();
    }
  }

  void checkTime() throws ExceededException {
    if (nanoTime.getAsLong() - deadlineNanos >= 0) {
      throw new ExceededException(Bound.TIME);
    }
  }
}
