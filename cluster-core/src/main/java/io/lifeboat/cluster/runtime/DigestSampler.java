package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.OptionalLong;

/**
 * Chooses the log indices at which replicas can be compared. All replicas report the lowest of
 * their last indices, if they still have it. Those that are ahead also report the lowest index
 * among themselves, so a slow replica does not prevent their comparison. A single replica that is
 * ahead is reported when the others have stopped.
 */
final class DigestSampler {
  private final Map<NodeId, Fact.ReplicaDigest> reported = new HashMap<>();
  private final Frontier frontier = new Frontier();
  private long lastCommon;

  /** The new digests since the last call. */
  List<Fact.ReplicaDigest> sample(Map<NodeId, ? extends ReplicaView> probes) {
    Map<NodeId, Long> last = new HashMap<>();
    probes.forEach((node, probe) -> {
      if (probe.lastIndex() > 0) {
        last.put(node, probe.lastIndex());
      }
    });
    List<Fact.ReplicaDigest> news = new ArrayList<>();
    if (last.isEmpty()) {
      return news;
    }
    long common = last.values().stream().mapToLong(Long::longValue).min().orElseThrow();
    long current = frontier.advance(last.values());
    collect(common, last, probes, news);
    last.values().removeIf(index -> index == common);
    boolean standsStill = common == lastCommon;
    lastCommon = common;
    if (last.size() > 1 || (standsStill && !last.isEmpty())) {
      long ahead = last.values().stream().mapToLong(Long::longValue).min().orElseThrow();
      collect(ahead, last, probes, news);
    }
    // Several replicas may lag, each at another index.
    collect(current, last, probes, news);
    return news;
  }

  private void collect(
      long index,
      Map<NodeId, Long> last,
      Map<NodeId, ? extends ReplicaView> probes,
      List<Fact.ReplicaDigest> news) {
    for (Entry<NodeId, ? extends ReplicaView> each : probes.entrySet()) {
      NodeId node = each.getKey();
      if (!last.containsKey(node)) {
        continue;
      }
      OptionalLong digest = each.getValue().digestAt(index);
      if (digest.isEmpty()) {
        continue;
      }
      Fact.ReplicaDigest fact =
          new Fact.ReplicaDigest(node, index, HexFormat.of().toHexDigits(digest.getAsLong()));
      Fact.ReplicaDigest before = reported.get(node);
      if (before == null || (before.index() <= index && !before.equals(fact))) {
        reported.put(node, fact);
        news.add(fact);
      }
    }
  }

  /** A replica was restarted, so its earlier reports no longer count. */
  void forget(NodeId node) {
    reported.remove(node);
  }
}
