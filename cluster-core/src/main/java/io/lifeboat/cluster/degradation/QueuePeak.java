package io.lifeboat.cluster.degradation;

/**
 * The queue depth that policies see: the greatest of the current overload. A policy shortens the
 * queue when it sheds requests. If it saw the result, it would restore them while the overload
 * lasts, and flap. Not thread-safe.
 */
public final class QueuePeak {
  /** How long the queue must stay empty after a long overload. */
  private static final long LONGEST_HOLD_MICROS = 3_000_000;

  /** The overload lasts while requests wait in one of five measurements. */
  private static final int HOLD_PER_BUSY_TIME = 4;

  /** The time that one measurement stands for, however late it is. */
  private static final long LONGEST_STEP_MICROS = 100_000;

  private int peak;
  private long holdMicros;
  private long measuredMicros;

  /**
   * The depth to report now.
   *
   * @param depth the requests that wait at this moment
   * @param leaderKnown without a leader, waiting requests are no sign of overload
   * @param nowMicros on a monotonic clock
   */
  public int next(int depth, boolean leaderKnown, long nowMicros) {
    long step = Math.min(nowMicros - measuredMicros, LONGEST_STEP_MICROS);
    measuredMicros = nowMicros;
    if (depth > 0 && leaderKnown) {
      peak = Math.max(peak, depth);
      holdMicros = Math.min(holdMicros + HOLD_PER_BUSY_TIME * step, LONGEST_HOLD_MICROS);
    } else {
      holdMicros = Math.max(holdMicros - step, 0);
      peak = holdMicros == 0 ? 0 : peak;
    }
    return Math.max(peak, depth);
  }
}
