package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;

/** Reports an election timer once it outlasts two heartbeats, so a healthy cluster reports none. */
public final class ElectionTimerMonitor {
  /** A timer that counts ticks falls behind on a busy machine, and is then reported again. */
  private static final long DRIFT_MS = 20;

  private final NodeId self;
  private final int heartbeatMs;
  private final FactSink facts;
  private long reportedDueMs;

  public ElectionTimerMonitor(NodeId self, int heartbeatMs, FactSink facts) {
    this.self = self;
    this.heartbeatMs = heartbeatMs;
    this.facts = facts;
  }

  /** Call this regularly while the timer runs. */
  public void onRunning(long timeoutMs, long elapsedMs) {
    long leftMs = timeoutMs - elapsedMs;
    long dueMs = facts.nowMicros() / 1_000 + leftMs;
    if (elapsedMs > 2L * heartbeatMs && leftMs > 0 && dueMs - reportedDueMs > DRIFT_MS) {
      reportedDueMs = dueMs;
      facts.offer(self.value(), new Fact.ElectionTimer(self, timeoutMs, leftMs));
    }
  }

  public void onRanOut(long timeoutMs) {
    reportedDueMs = 0;
    facts.offer(self.value(), new Fact.ElectionTimer(self, timeoutMs, 0));
  }

  public void onReset() {
    if (reportedDueMs != 0) {
      reportedDueMs = 0;
      facts.offer(self.value(), new Fact.ElectionTimer(self, 0, 0));
    }
  }
}
