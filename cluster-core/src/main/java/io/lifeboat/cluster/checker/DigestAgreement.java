package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.text.English.list;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks State Machine Safety (Raft Figure 3) by digests: replicas that applied the same index have
 * the same state. Only digests of equal indices are compared, whenever they were reported. At the
 * end every running replica should have reached the same index. Digests that were recomputed from
 * memory count as well.
 */
public final class DigestAgreement {
  public static final String NAME = "digests-agree";

  /**
   * How many indices are kept for the comparison. Replicas that are further apart are not compared.
   */
  private static final int INDICES = 8_192;

  private final TreeSet<NodeId> members = new TreeSet<>();
  private final TreeSet<NodeId> running = new TreeSet<>();
  private final TreeMap<NodeId, Fact.ReplicaDigest> latest = new TreeMap<>();
  private final SequencedMap<Long, Fact.ReplicaDigest> byIndex = new LinkedHashMap<>();
  private final OpenDifference open = new OpenDifference();
  private Fact.@Nullable ReplicasAgree agreed;
  private @Nullable Difference difference;
  private String unit = "index";

  public void accept(FactRecord record) {
    if (open.accept(record.fact())) {
      byIndex.clear(); // a rebuilt replica would contradict its own earlier digests
    }
    switch (record.fact()) {
      case Fact.ClusterStarting starting -> {
        members.addAll(starting.nodes());
        unit = starting.engine().has(EngineKind.Trait.REVISIONS) ? "revision" : "index";
      }
      // A node that starts replays its log, so its earlier reports no longer describe it.
      case Fact.NodeStarting starting -> {
        latest.remove(starting.node());
        agreed = null;
      }
      case Fact.NodeStarted started -> {
        members.add(started.node());
        running.add(started.node());
      }
      case Fact.NodeAnswering silent when !silent.answers() -> running.remove(silent.node());
      case Fact.NodeAnswering back -> running.add(back.node());
      case Fact.NodeUnfrozen unfrozen -> running.add(unfrozen.node());
      case Fact.NodeStopped stopped -> running.remove(stopped.node());
      case Fact.NodeKilled killed -> running.remove(killed.node());
      case Fact.NodeFrozen frozen -> running.remove(frozen.node());
      case Fact.NodeRemoved removed -> {
        running.remove(removed.node());
        members.remove(removed.node());
        latest.remove(removed.node());
      }
      // The new history uses the indices after the survivor's log again.
      case Fact.QuorumRecovered _ -> byIndex.clear();
      case Fact.HistoryRestarted _ -> {
        byIndex.clear();
        latest.clear();
      }
      case Fact.ReplicaDigest digest -> compare(digest);
      case Fact.ReplicasDiffer differ -> recordDifference(differ);
      case Fact.ReplicasAgree agree -> agreed = agree;
      default -> {
        // Other facts do not concern the state of a replica.
      }
    }
  }

  /**
   * Records a difference between digests that were recomputed from memory. The incremental digests
   * may miss such an error.
   */
  private void recordDifference(Fact.ReplicasDiffer differ) {
    if (difference == null && differ.groups().size() > 1) {
      DigestGroup one = differ.groups().getFirst();
      DigestGroup other = differ.groups().get(1);
      difference =
          new Difference(
              new Fact.ReplicaDigest(one.nodes().getFirst(), differ.index(), one.digest()),
              new Fact.ReplicaDigest(other.nodes().getFirst(), differ.index(), other.digest()));
    }
  }

  private void compare(Fact.ReplicaDigest digest) {
    latest.put(digest.node(), digest);
    Fact.ReplicaDigest other = byIndex.putIfAbsent(digest.index(), digest);
    if (byIndex.size() > INDICES) {
      byIndex.pollFirstEntry();
    }
    if (other != null && !other.digest().equals(digest.digest())) {
      open.onMismatch(other, digest);
      if (difference == null) {
        difference = new Difference(other, digest);
      }
    }
  }

  /** Whether the replicas agree now. A difference that was repaired does not count. */
  public Agreement agreement() {
    Long differsAt = open.index();
    if (differsAt != null) {
      return new Agreement(false, differsAt);
    }
    Long index = commonIndex();
    return index == null ? new Agreement(null, null) : new Agreement(true, index);
  }

  /** The verdict on the whole run, which any difference breaks for good. */
  public CheckResult result() {
    if (difference != null) {
      return new CheckResult(NAME, Verdict.BROKEN, difference.describe(unit));
    }
    Long index = commonIndex();
    if (index == null) {
      return new CheckResult(
          NAME,
          Verdict.NOT_KNOWN,
          "The replicas reached no common " + unit + ": " + describePositions() + ".");
    }
    return new CheckResult(
        NAME,
        Verdict.HOLDS,
        members.size() <= 1
            ? "There is one replica, at " + unit + " " + index + "."
            : running.size() == 1
                ? "The only running replica is at %s %s%s."
                    .formatted(unit, index, describeAbsentNodes())
                : "%s replicas have the same digest at %s %s%s."
                    .formatted(running.size(), unit, index, describeAbsentNodes()));
  }

  /** The last index that every running replica reported, or null when there is none. */
  private @Nullable Long commonIndex() {
    if (running.size() < Math.min(2, members.size())) {
      return null;
    }
    Fact.ReplicasAgree compared = agreed;
    if (compared != null && compared.nodes().containsAll(running) && isNewest(compared.index())) {
      return compared.index();
    }
    Long common = null;
    for (NodeId node : running) {
      Fact.ReplicaDigest digest = latest.get(node);
      if (digest == null || (common != null && common != digest.index())) {
        return null;
      }
      common = digest.index();
    }
    return common;
  }

  /** Whether no replica is known to be ahead. */
  private boolean isNewest(long index) {
    return latest.values().stream().allMatch(digest -> digest.index() <= index);
  }

  private String describePositions() {
    if (running.isEmpty()) {
      return "no replica is running";
    }
    return running.stream()
            .map(node -> {
              Fact.ReplicaDigest digest = latest.get(node);
              return node + (digest == null ? " reported no digest" : " is at " + digest.index());
            })
            .collect(Collectors.joining(", "))
        + describeAbsentNodes();
  }

  private String describeAbsentNodes() {
    TreeSet<NodeId> absent = new TreeSet<>(members);
    absent.removeAll(running);
    return absent.isEmpty() ? "" : "; " + list(absent, "is", "are") + " not running";
  }

  /**
   * Whether all running replicas agree.
   *
   * @param agree null when it is not known, for instance while one of them lags
   * @param index where they agree or differ, null when not known
   */
  public record Agreement(@Nullable Boolean agree, @Nullable Long index) {}

  private record Difference(Fact.ReplicaDigest one, Fact.ReplicaDigest other) {
    String describe(String unit) {
      return "At %s %s the digests differ: %s has %s, %s has %s."
          .formatted(unit, one.index(), one.node(), one.digest(), other.node(), other.digest());
    }
  }
}
