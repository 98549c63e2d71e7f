package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.Fact.ReplicasDiffer;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.quorum.StateVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The known damage, from scans of files and comparisons of states.
 *
 * @param files the results of scans, by node
 * @param damage the verdicts on files and states
 * @param difference the latest difference that still exists, or null
 * @param keys the keys that differed in the last comparison
 * @param records the journal records that were requested last, by node
 * @param repairs the latest repair of each node in this run
 * @param waits the reasons why automatic repairs have not started, by node
 * @param backups the known backups, oldest first
 * @param backupCounts what restoring each of them would undo
 * @param suspicions how long nodes have not heard from each other
 */
public record DetectionState(
    Map<NodeId, NodeScans> files,
    KnownDamage damage,
    @Nullable ReplicasDiffer difference,
    List<Fact.KeysDiffer> keys,
    Map<NodeId, Fact.JournalRecords> records,
    Map<NodeId, RepairState> repairs,
    Map<NodeId, Fact.RepairWaiting> waits,
    List<BackupState> backups,
    Fact.BackupsCounted backupCounts,
    List<LinkSuspicion> suspicions,
    ReplicasState replicas) {

  /** The state before the first scan or comparison. */
  public static final DetectionState NONE =
      new DetectionState(
          Map.of(),
          KnownDamage.NONE,
          null,
          List.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          List.of(),
          new Fact.BackupsCounted(0, Map.of()),
          List.of(),
          ReplicasState.NONE);

  public DetectionState {
    files = NodeMap.copyOf(files);
    keys = List.copyOf(keys);
    records = NodeMap.copyOf(records);
    repairs = NodeMap.copyOf(repairs);
    waits = NodeMap.copyOf(waits);
    backups = List.copyOf(backups);
    suspicions = List.copyOf(suspicions);
  }

  /**
   * A repair.
   *
   * @param foundMicros when the damage was found, or null when none was known
   * @param endedMicros when it ended, or null while it is in progress
   * @param cause the command that started it
   * @param isObsolete whether the node has since been given up, or found intact without it
   */
  public record RepairState(
      Fact.RepairChanged last,
      long startedMicros,
      @Nullable Long foundMicros,
      @Nullable Long endedMicros,
      @Nullable CommandId cause,
      boolean isObsolete) {
    /** Whether it failed, and the node still needs it. */
    public boolean isOutstanding() {
      return last.phase() == RepairPhase.FAILED && !isObsolete;
    }

    public RepairState asObsolete() {
      return new RepairState(last, startedMicros, foundMicros, endedMicros, cause, true);
    }
  }

  /**
   * A backup.
   *
   * @param damage the problem with it, or null when it was intact at the last verification
   * @param beforeRestore whether a restore wrote it, to save the data that it replaced
   * @param sharedIndex up to where its log is also the cluster's
   */
  public record BackupState(
      BackupInfo backup, @Nullable String damage, boolean beforeRestore, long sharedIndex) {
    public static BackupState of(BackupInfo backup, boolean beforeRestore) {
      return new BackupState(backup, null, beforeRestore, backup.index());
    }

    public BackupState withDamage(@Nullable String found) {
      return new BackupState(backup, found, beforeRestore, sharedIndex);
    }

    public BackupState sharedUpTo(long index) {
      return new BackupState(backup, damage, beforeRestore, Math.min(sharedIndex, index));
    }

    /** Whether it results from log entries that a quorum recovery gave up. */
    public boolean isFromAbandonedLog() {
      return sharedIndex < backup.index();
    }
  }

  /** The results of scans for a node; empty before the first one. */
  public NodeScans filesOf(NodeId node) {
    return files.getOrDefault(node, NodeScans.NONE);
  }

  public Optional<BackupState> backupNamed(String name) {
    return backups.stream().filter(view -> view.backup().name().equals(name)).findAny();
  }

  public StateVerdict stateOf(NodeId node) {
    return damage.stateOf(node);
  }

  /** A node with at least this φ counts as failed (Hayashibara et al. 2004). */
  public static final double SUSPECTED_PHI = 8;

  /** The nodes that another node suspects. */
  public Set<NodeId> suspectedNodes() {
    NodeSet suspected = NodeSet.NONE;
    for (LinkSuspicion link : suspicions) {
      suspected = link.phi() >= SUSPECTED_PHI ? suspected.plus(link.of()) : suspected;
    }
    return suspected;
  }

  /**
   * Whether replicas differ and it is not known which are right. One whose own checksum has found a
   * changed value is wrong without a vote.
   */
  public boolean isUndecided() {
    return difference != null
        && difference.suspects().isEmpty()
        && difference.groups().stream()
                .filter(group -> group.nodes().stream().anyMatch(node -> !hasChangedValue(node)))
                .count()
            != 1;
  }

  public boolean hasChangedValue(NodeId node) {
    return stateOf(node).changedKey() != null;
  }

  /** Whether this node has known damage that is not repaired. */
  public boolean isDamaged(NodeId node) {
    return damage.isDetected(node);
  }
}
