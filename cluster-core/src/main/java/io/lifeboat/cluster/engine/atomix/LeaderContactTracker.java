package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Records when a node last heard from a leader, which restarts the engine's election timer, and
 * when it last had all committed entries. Network threads and the Raft thread write.
 */
final class LeaderContactTracker {
  private final NodeId self;
  private final FactSink facts;
  private volatile Fact.@Nullable LeaderHeard heard;
  private volatile long caughtUpAtMicros = Long.MIN_VALUE / 2;
  private Fact.@Nullable LeaderHeard published;

  LeaderContactTracker(NodeId self, FactSink facts) {
    this.self = self;
    this.facts = facts;
  }

  /** A message from this leader was just accepted. */
  void onLeaderMessage(NodeId leader, long term) {
    heard = new Fact.LeaderHeard(self, leader, term, facts.nowMicros());
  }

  /** When the last such message came, 0 if there was none. */
  long lastContactMicros() {
    Fact.LeaderHeard latest = heard;
    return latest == null ? 0 : latest.heardAtMicros();
  }

  /** The node has all entries that the leader's latest message reported as committed. */
  void markCaughtUp() {
    caughtUpAtMicros = facts.nowMicros();
  }

  boolean wasCaughtUp(long withinMs) {
    return facts.nowMicros() - caughtUpAtMicros <= withinMs * 1_000;
  }

  synchronized void publish() {
    Fact.LeaderHeard latest = heard;
    if (latest != null && !latest.equals(published)) {
      published = latest;
      facts.offer(self.value(), latest);
    }
  }
}
