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
  private final Map<NodeId, PhiAccrualDetector> heard = new ConcurrentHashMap<>();
  private volatile @Nullable NodeId lastLeader;

  public HeartbeatMonitor(NodeId self, int heartbeatMs, LongSupplier nowMicros) {
    this.self = self;
    this.expectedMs = heartbeatMs;
    this.nowMicros = nowMicros;
  }

  /** Records that a request from this leader was accepted. */
  public void onLeaderMessage(NodeId leader) {
    double now = nowMs();
    if (!leader.equals(lastLeader)) {
      // The leader is new, so the silence before does not count.
      detectorFor(leader).start(now);
      lastLeader = leader;
    }
    detectorFor(leader).onHeartbeat(now);
  }

  /** A member answered an append request. */
  public void onFollowerResponse(NodeId follower) {
    detectorFor(follower).onHeartbeat(nowMs());
  }

  /** Switches to monitoring all members instead of a leader, because this node now leads. */
  public void onElected() {
    lastLeader = null;
    double now = nowMs();
    heard.values().forEach(each -> each.start(now));
  }

  public List<LinkSuspicion> suspicions(Collection<NodeId> members, boolean leading) {
    double now = nowMs();
    return members.stream()
        .filter(member -> !member.equals(self) && (leading || member.equals(lastLeader)))
        .map(member -> suspicion(member, now))
        .toList();
  }

  private LinkSuspicion suspicion(NodeId member, double now) {
    PhiAccrualDetector detector = detectorFor(member);
    double phi = Math.round(detector.phi(now) * 100) / 100.0;
    return new LinkSuspicion(self, member, Math.round(detector.silenceMs(now)), phi);
  }

  private PhiAccrualDetector detectorFor(NodeId other) {
    return heard.computeIfAbsent(
        other,
        node -> {
          PhiAccrualDetector detector = new PhiAccrualDetector(expectedMs, expectedMs / 2);
          detector.start(nowMs());
          return detector;
        });
  }

  private double nowMs() {
    return nowMicros.getAsLong() / 1_000.0;
  }
}
