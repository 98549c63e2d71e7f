package io.lifeboat.cluster.engine.atomix;

import java.time.Duration;

/**
 * Prevents elections after a pause of the process. After a pause, the election timers expire before
 * the waiting messages of the leader are read, so every follower would start an election. A task
 * that runs much later than planned reveals the pause. It runs before the timer and restarts it, as
 * a message of the leader would.
 *
 * <p>It does this at most once until the leader is heard from again. On a machine that is always
 * late, the loss of a leader is then detected one election timeout later. Confined to the node's
 * Raft thread.
 */
final class ProcessPauseGuard {
  private final Follower follower;
  private final Duration period;
  private final long pauseNanos;
  private long relievedAtMicros = Long.MIN_VALUE;

  /** The engine's election timer. */
  interface Follower {
    long nanoTime();

    void schedule(Duration delay, Runnable task);

    /** When the leader was last heard from. */
    long lastContactMicros();

    /** Restarts the election timer if this node follows a leader. */
    void resetElectionTimer();
  }

  /**
   * @param period the time between checks: the heartbeat interval, so that a check is always due
   *     before the election timer
   * @param pause how late a check must be to count as a pause
   */
  ProcessPauseGuard(Follower follower, Duration period, Duration pause) {
    this.follower = follower;
    this.period = period;
    this.pauseNanos = pause.toNanos();
  }

  void start() {
    long due = follower.nanoTime() + period.toNanos();
    follower.schedule(
        period,
        () -> {
          if (follower.nanoTime() - due >= pauseNanos) {
            onPauseDetected();
          }
          start();
        });
  }

  private void onPauseDetected() {
    long heard = follower.lastContactMicros();
    if (heard != relievedAtMicros) {
      relievedAtMicros = heard;
      follower.resetElectionTimer();
    }
  }
}
