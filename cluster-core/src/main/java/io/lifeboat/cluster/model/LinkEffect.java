package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * The effect of one fault on each message in one direction of a link. The effects of several faults
 * add up: delays are summed, probabilities are independent, and the lowest bandwidth applies.
 *
 * @param cut whether all messages are lost
 * @param delayMs the delay, 0 to 60,000 milliseconds; the order of messages is kept, as with TCP
 * @param jitterMs how much the delay varies, 0 to 60,000 milliseconds
 * @param shape how it varies
 * @param lossPercent probability that a message is lost, 0 to 100
 * @param duplicatePercent probability that a request is delivered twice, 0 to 100; responses are
 *     never duplicated
 * @param reorderPercent probability that a message is delayed so that later ones overtake it, 0 to
 *     100
 * @param reorderMs the longest such delay, 1 to 60,000 milliseconds, when {@code reorderPercent >
 *     0}
 * @param bytesPerSecond bandwidth, or 0 for no limit
 */
public record LinkEffect(
    boolean cut,
    int delayMs,
    int jitterMs,
    DelayShape shape,
    double lossPercent,
    double duplicatePercent,
    double reorderPercent,
    int reorderMs,
    int bytesPerSecond) {

  /** No effect. */
  public static final LinkEffect NONE =
      new LinkEffect(false, 0, 0, DelayShape.UNIFORM, 0, 0, 0, 0, 0);

  /** Loses every message. */
  public static final LinkEffect CUT =
      new LinkEffect(true, 0, 0, DelayShape.UNIFORM, 0, 0, 0, 0, 0);

  public static final int MAX_DELAY_MS = 60_000;

  public LinkEffect {
    requireRange("delayMs", delayMs, MAX_DELAY_MS);
    requireRange("jitterMs", jitterMs, MAX_DELAY_MS);
    requireRange("lossPercent", lossPercent, 100);
    requireRange("duplicatePercent", duplicatePercent, 100);
    requireRange("reorderPercent", reorderPercent, 100);
    requireRange("reorderMs", reorderMs, MAX_DELAY_MS);
    requireRange("bytesPerSecond", bytesPerSecond, Integer.MAX_VALUE);
    if (reorderPercent > 0 && reorderMs == 0) {
      throw new IllegalArgumentException(
          "reorderMs must be at least 1 when messages are reordered");
    }
  }

  private static void requireRange(String name, double value, double most) {
    if (!(value >= 0 && value <= most)) {
      throw new IllegalArgumentException(name + " must be from 0 to " + most + ", not " + value);
    }
  }

  /** Whether it has no effect. */
  @JsonIgnore
  public boolean isNone() {
    return !cut
        && delayMs == 0
        && jitterMs == 0
        && lossPercent == 0
        && duplicatePercent == 0
        && reorderPercent == 0
        && bytesPerSecond == 0;
  }

  public LinkEffect withDelay(int ms, int jitter, DelayShape how) {
    return new LinkEffect(
        cut,
        ms,
        jitter,
        how,
        lossPercent,
        duplicatePercent,
        reorderPercent,
        reorderMs,
        bytesPerSecond);
  }

  public LinkEffect withLoss(double percent) {
    return new LinkEffect(
        cut,
        delayMs,
        jitterMs,
        shape,
        percent,
        duplicatePercent,
        reorderPercent,
        reorderMs,
        bytesPerSecond);
  }

  public LinkEffect withReordering(double percent, int ms) {
    return new LinkEffect(
        cut, delayMs, jitterMs, shape, lossPercent, duplicatePercent, percent, ms, bytesPerSecond);
  }

  /** Whether no message arrives. */
  public boolean losesAll() {
    return cut || lossPercent >= 100;
  }
}
