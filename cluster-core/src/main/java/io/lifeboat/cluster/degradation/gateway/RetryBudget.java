package io.lifeboat.cluster.degradation.gateway;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits retries to one for every ten new requests, so that retries never cause an overload
 * themselves (Google SRE book, "Handling Overload"). A few retries a second are always allowed,
 * because at a low rate a tenth of the requests would round to zero. Thread-safe.
 */
final class RetryBudget {
  /** Enough for all retries of three requests a second. */
  static final int LEAST_PER_SECOND = 10;

  private static final int TENTHS = 10;
  private static final int MAX_TENTHS = 100 * TENTHS;

  /** The level that the budget reaches without new requests. */
  private static final int SPARE = LEAST_PER_SECOND * TENTHS;

  private static final long NANOS_PER_TENTH = TimeUnit.SECONDS.toNanos(1) / SPARE;

  private final LongSupplier nanoTime;
  private int tenths = SPARE;
  private long filledNanos;
  private long takenCount;

  /**
   * @param nanoTime as {@link System#nanoTime}
   */
  RetryBudget(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.filledNanos = nanoTime.getAsLong();
  }

  private void refill() {
    long earned = (nanoTime.getAsLong() - filledNanos) / NANOS_PER_TENTH;
    if (earned > 0) {
      filledNanos += earned * NANOS_PER_TENTH;
      tenths = (int) Math.max(tenths, Math.min(SPARE, tenths + earned));
    }
  }

  /** Credits the budget for a new request. */
  synchronized void onNewRequest() {
    refill();
    tenths = Math.min(MAX_TENTHS, tenths + 1);
  }

  /** Takes one retry from the budget; false when none is left. */
  synchronized boolean tryAcquire() {
    refill();
    if (tenths < TENTHS) {
      return false;
    }
    tenths -= TENTHS;
    takenCount++;
    return true;
  }

  /** How many retries are left. */
  synchronized int remaining() {
    refill();
    return tenths / TENTHS;
  }

  /** How many retries were taken since the start. */
  synchronized long retryCount() {
    return takenCount;
  }
}
