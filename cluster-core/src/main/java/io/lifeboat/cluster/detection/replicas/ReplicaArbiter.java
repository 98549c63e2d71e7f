package io.lifeboat.cluster.detection.replicas;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.KeyDifference;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.storage.keyvalue.DigestVerdict;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.LeafDigests;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas are wrong, over a series of comparisons (decision 32). Counting equal
 * digests is not enough, because a replica that was copied from another one repeats its errors.
 * Thread-safe.
 */
public final class ReplicaArbiter {

  private static final int REFUTED_KEPT = 256;

  /** For each replica, the index up to which it has its state from another replica. */
  private final Map<NodeId, Long> copiedUpTo = new HashMap<>();

  /** Entries that a majority has outvoted. They stay wrong, whichever replica holds them. */
  private final SequencedSet<KeyValueEntry> refuted = new LinkedHashSet<>();

  private volatile NodeSet outvoted = NodeSet.NONE;
  private volatile NodeSet disputed = NodeSet.NONE;

  /** The index of the earliest write on which the disputed replicas differ. */
  private long disputedSince = Long.MAX_VALUE;

  /** The replicas whose state is known to be wrong. */
  public NodeSet outvoted() {
    return outvoted;
  }

  /** The replicas that differ while it is not known which of them is right. */
  public NodeSet disputed() {
    return disputed;
  }

  public boolean isInDoubt(NodeId node) {
    return outvoted.contains(node) || disputed.contains(node);
  }

  /**
   * Notes that a replica has received another one's state at this index.
   *
   * @return the highest such index
   */
  public synchronized long onStateCopied(NodeId node, long index) {
    return copiedUpTo.merge(node, index, Math::max);
  }

  /** Notes that a replica's state was replaced, so that the last verdict no longer applies. */
  public synchronized void onStateReplaced(NodeId node) {
    outvoted = outvoted.minus(node);
  }

  /** Forgets a replica. If it joins again, it starts empty. */
  public synchronized void onRemoved(NodeId node) {
    onStateReplaced(node);
    copiedUpTo.remove(node);
    disputed = disputed.minus(node);
    if (disputed.size() < 2) {
      endDispute();
    }
  }

  /** Ends a dispute, because an operator knows that this replica is wrong. */
  public synchronized void decideAgainst(NodeId node) {
    outvoted = outvoted.plus(node);
    endDispute();
  }

  /** Ends a dispute, because every replica applies the restore itself. */
  public synchronized void onBackupRestored() {
    endDispute();
  }

  private void endDispute() {
    disputed = NodeSet.NONE;
    disputedSince = Long.MAX_VALUE;
  }

  /** The leaves whose entries a verdict on these replicas depends on. */
  public synchronized Set<Integer> leavesToRead(Collection<ReplicaTree> replicas) {
    Set<Integer> leaves = new HashSet<>();
    refuted.forEach(each -> leaves.add(LeafDigests.leafOf(each.key())));
    for (ReplicaTree replica : replicas) {
      leaves.addAll(replica.tree().differenceTo(replicas.iterator().next().tree()).leaves());
    }
    return leaves;
  }

  /**
   * Judges the states at one index, and remembers the result.
   *
   * @param members how many replicas there are, including those that did not report
   */
  public synchronized DigestVerdict judge(Map<NodeId, ReplicaTree> replicas, int members) {
    DigestVerdict verdict = verdict(replicas, members);
    DigestGroup right = verdict.majority();
    Map<NodeId, ReplicaTree> unchanged = withIntactMemory(replicas);
    if (right != null) {
      endDispute();
      for (NodeId suspect : verdict.suspects()) {
        refute(Objects.requireNonNull(replicas.get(suspect)), stateOf(right, replicas));
      }
      if (right.nodes().size() == members) {
        refuted.clear();
      }
    } else if (unchanged.values().stream().map(ReplicaTree::root).distinct().count() > 1) {
      disputed = disputed.or(NodeSet.copyOf(unchanged.keySet()));
      disputedSince = earliestDifference(unchanged);
    }
    outvoted =
        outvoted
            .minusAll(replicas.keySet())
            .or(NodeSet.copyOf(verdict.suspects()))
            .or(holdersOfRefuted(replicas));
    return verdict;
  }

  /** A replica whose state may be backed up, or null. */
  public synchronized @Nullable NodeId trustedReplica(
      Map<NodeId, ReplicaTree> replicas, int members) {
    Map<NodeId, ReplicaTree> candidates = withIntactMemory(replicas);
    DigestVerdict verdict = verdict(candidates, members);
    NodeId trusted = verdict.trustedReplica();
    boolean isUndecided = verdict.majority() == null && !disputed.isEmpty();
    return isUndecided || holdersOfRefuted(candidates).contains(trusted) ? null : trusted;
  }

  private DigestVerdict verdict(Map<NodeId, ReplicaTree> replicas, int members) {
    long since = earliestDifference(withIntactMemory(replicas));
    DigestVerdict counted =
        DigestVerdict.of(
            Maps.transformValues(replicas, ReplicaTree::root),
            members,
            Maps.filterValues(copiedUpTo, index -> index >= since).keySet());
    if (counted.kind() == DigestVerdict.Kind.DIFFER) {
      for (DigestGroup group : counted.groups()) {
        ReplicaTree state = stateOf(group, replicas);
        if (replicas.values().stream().allMatch(other -> differsOnlyInRefuted(other, state))) {
          return new DigestVerdict(counted.groups(), group);
        }
      }
    }
    // A group with a known error must not convict another one of the right value.
    DigestGroup most = counted.majority();
    boolean isWrong =
        most != null
            && most.nodes().size() < members
            && holdersOfRefuted(replicas).containsAll(most.nodes());
    return isWrong ? new DigestVerdict(counted.groups(), null) : counted;
  }

  /** A replica has applied every later write itself, even if it started as a copy. */
  private long earliestDifference(Map<NodeId, ReplicaTree> replicas) {
    long earliest = disputedSince;
    for (ReplicaTree one : replicas.values()) {
      for (ReplicaTree other : replicas.values()) {
        for (KeyValueEntry own : differingEntries(one, other)) {
          earliest = Math.min(earliest, own.entry().version());
        }
      }
    }
    return earliest;
  }

  private boolean differsOnlyInRefuted(ReplicaTree replica, ReplicaTree reference) {
    return differingEntries(replica, reference).stream().filter(refuted::contains).count()
        == KeyDifferences.between(replica, reference).differences().size();
  }

  private void refute(ReplicaTree wrong, ReplicaTree right) {
    refuted.addAll(differingEntries(wrong, right));
    while (refuted.size() > REFUTED_KEPT) {
      refuted.removeFirst();
    }
  }

  private NodeSet holdersOfRefuted(Map<NodeId, ReplicaTree> replicas) {
    return NodeSet.copyOf(
        Maps.filterValues(
                replicas,
                replica ->
                    refuted.stream().anyMatch(each -> each.entry().equals(replica.get(each.key()))))
            .keySet());
  }

  private static List<KeyValueEntry> differingEntries(ReplicaTree replica, ReplicaTree reference) {
    List<KeyValueEntry> entries = new ArrayList<>();
    for (KeyDifference difference : KeyDifferences.between(replica, reference).differences()) {
      Versioned entry = replica.get(difference.key());
      if (entry != null) {
        entries.add(new KeyValueEntry(difference.key(), entry));
      }
    }
    return entries;
  }

  /** An entry that was changed in memory fails its own checksum, so it needs no witnesses. */
  private static Map<NodeId, ReplicaTree> withIntactMemory(Map<NodeId, ReplicaTree> replicas) {
    return Maps.filterValues(replicas, ReplicaTree::hasIntactMemory);
  }

  private static ReplicaTree stateOf(DigestGroup group, Map<NodeId, ReplicaTree> replicas) {
    return Objects.requireNonNull(replicas.get(group.nodes().getFirst()));
  }
}
