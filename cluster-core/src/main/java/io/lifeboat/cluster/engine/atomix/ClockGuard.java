package io.lifeboat.cluster.engine.atomix;

import java.util.function.LongSupplier;

/**
 * Protects a leader from jumps of the wall clock, with which the engine measures how long its
 * followers have been silent. Confined to the node's Raft thread, and called before each task
 * there.
 */
final class ClockGuard {
  /** A leader's thread is never idle for so long, unless its machine sleeps. */
  private static final long MIN_GAP_MS = 3_000;

  private final Leader leader;
  private final LongSupplier wallMs;
  private final long electionTimeoutMs;
  private long latestMs;

  /** Both do nothing on a node that does not lead. */
  interface Leader {
    /** Takes this time out of the silence of each follower. */
    void excuseSilence(long ms);

    void stepDown();
  }

  ClockGuard(Leader leader, LongSupplier wallMs, long electionTimeoutMs) {
    this.leader = leader;
    this.wallMs = wallMs;
    this.electionTimeoutMs = electionTimeoutMs;
    this.latestMs = wallMs.getAsLong();
  }

  /**
   * After a jump forwards, the leader would take its majority for lost. After one backwards, all
   * its times lie in the future, so that it would never notice a loss; only a new term resets them.
   */
  void check() {
    long nowMs = wallMs.getAsLong();
    long gapMs = nowMs - latestMs;
    if (gapMs < -electionTimeoutMs) {
      latestMs = nowMs;
      leader.stepDown();
    } else if (gapMs > 0) {
      latestMs = nowMs;
      if (gapMs > Math.max(MIN_GAP_MS, 2 * electionTimeoutMs)) {
        leader.excuseSilence(gapMs);
      }
    }
  }
}
