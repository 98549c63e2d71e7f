package io.lifeboat.cluster.scenario;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Takes the steps of a scenario, a drill, a solution or a demonstration in their order. Each waits
 * until it is due, and then until the cluster is ready for it.
 *
 * <p>It has no clock and no thread: its owner passes the time, with any origin, and the steps run
 * on the owner's thread.
 */
public final class StepRunner {
  private final int size;
  private final Script script;
  private int next;
  private OptionalLong dueNanos = OptionalLong.empty();

  /** What the steps are. It is asked only about the next one. */
  public interface Script {
    /** When the step became due; empty while it is not. It is not asked again afterwards. */
    OptionalLong dueSince(int index, long nowNanos);

    /**
     * Whether the step can be taken now.
     *
     * @param waitedMs how long ago it became due, so that it can give up waiting
     */
    boolean isReady(int index, long waitedMs);

    void perform(int index);
  }

  public StepRunner(int size, Script script) {
    this.size = size;
    this.script = script;
  }

  /** For {@link Script#dueSince}: a step that has a time. */
  public static OptionalLong dueAt(long atNanos, long nowNanos) {
    return nowNanos - atNanos >= 0 ? OptionalLong.of(atNanos) : OptionalLong.empty();
  }

  /** Takes every step that is due and ready. */
  public void advance(long nowNanos) {
    while (!isDone()) {
      if (dueNanos.isEmpty()) {
        dueNanos = script.dueSince(next, nowNanos);
      }
      if (dueNanos.isEmpty()
          || !script.isReady(
              next, TimeUnit.NANOSECONDS.toMillis(nowNanos - dueNanos.getAsLong()))) {
        return;
      }
      dueNanos = OptionalLong.empty();
      script.perform(next++);
    }
  }

  /** How many steps are still to be taken. */
  public int remaining() {
    return size - next;
  }

  public boolean isDone() {
    return next == size;
  }

  /** Whether the next step is due, but the cluster is not ready for it. */
  boolean isWaiting() {
    return dueNanos.isPresent();
  }

  /** Drops the remaining steps. */
  public void abort() {
    next = size;
    dueNanos = OptionalLong.empty();
  }
}
