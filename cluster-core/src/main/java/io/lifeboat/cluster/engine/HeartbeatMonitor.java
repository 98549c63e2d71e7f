package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how regularly a node hears from the members that it should hear from (Raft §5.2): a
 * follower from its leader, a leader from all members. Thread-safe.
 */
public final class HeartbeatMonitor {
  private final NodeId self;
  private final double expectedMs;
  private final LongSupplier nowMicros;
  private final Map<NodeId, PhiAccrual> heard = new ConcurrentHashMap<>();
  private volatile @Nullable NodeId lastLeader;

  public HeartbeatMonitor(NodeId self, int heartbeatMs, LongSupplier nowMicros) {
    this.self = self;
    this.expectedMs = heartbeatMs;
    this.nowMicros = nowMicros;
  }

  /** Records that a request from this leader was accepted. */
  public void heardLeader(NodeId leader) {
    double now = nowMs();
    if (!leader.equals(lastLeader)) {
      // The leader is new, so the silence before does not count.
      of(leader).begin(now);
      lastLeader = leader;
    }
    of(leader).onHeartbeat(now);
  }

  /** A member answered an append request. */
  public void heardFollower(NodeId follower) {
    of(follower).onHeartbeat(nowMs());
  }

  /** Switches to monitoring all members instead of a leader, because this node now leads. */
  public void leads() {
    lastLeader = null;
    double now = nowMs();
    heard.values().forEach(each -> each.begin(now));
  }

  public List<LinkSuspicion> suspicions(Collection<NodeId> members, boolean leading) {
    double now = nowMs();
    return members.stream()
        .filter(member -> !member.equals(self) && (leading || member.equals(lastLeader)))
        .map(member -> suspicion(member, now))
        .toList();
  }

  private LinkSuspicion suspicion(NodeId member, double now) {
    PhiAccrual detector = of(member);
    double phi = Math.round(detector.phi(now) * 100) / 100.0;
    return new LinkSuspicion(self, member, Math.round(detector.silentMs(now)), phi);
  }

  private PhiAccrual of(NodeId other) {
    return heard.computeIfAbsent(
        other,
        node -> {
          PhiAccrual detector = new PhiAccrual(expectedMs, expectedMs / 2);
          detector.begin(nowMs());
          return detector;
        });
  }

  private double nowMs() {
    return nowMicros.getAsLong() / 1_000.0;
  }
}
