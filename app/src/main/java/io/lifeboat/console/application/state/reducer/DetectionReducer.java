package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.DetectionState.BackupState;
import io.lifeboat.console.application.state.DetectionState.RepairState;
import io.lifeboat.console.application.state.NodeScans;
import io.lifeboat.console.application.state.ReplicasState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Updates the known damage and repairs. */
final class DetectionReducer {
  private static final int MAX_BACKUPS = 50;

  private DetectionReducer() {}

  static DetectionState withDamage(DetectionState before, KnownDamage damage) {
    Draft draft = new Draft(before);
    draft.damage = damage;
    for (NodeId node : before.waits().keySet()) {
      if (before.isDamaged(node) && !damage.isDetected(node)) {
        draft.waits = draft.waits.without(node);
      }
    }
    damage
        .files()
        .forEach((node, verdict) ->
            draft.files = draft.files.with(node, before.filesOf(node).with(verdict)));
    return draft.view();
  }

  // Files

  static DetectionState onScanProgress(DetectionState before, Fact.ScrubProgress f) {
    return updateFiles(before, f.node(), scans -> scans.withScanProgress(f));
  }

  static DetectionState onScanCompleted(DetectionState before, Fact.NodeScrubbed f, long at) {
    return updateFiles(before, f.node(), scans -> scans.withScanResult(f, at));
  }

  static DetectionState withoutScanProgress(DetectionState before, NodeId node) {
    return updateFiles(before, node, scans -> scans.withScanProgress(null));
  }

  /** Called when a node's files were deleted, so that earlier results no longer apply. */
  static DetectionState onNodeRemoved(DetectionState before, NodeId node) {
    return updateFiles(before, node, NodeScans::withoutScan);
  }

  private static DetectionState updateFiles(
      DetectionState before, NodeId node, UnaryOperator<NodeScans> change) {
    return with(
        before, draft -> draft.files = draft.files.with(node, change.apply(before.filesOf(node))));
  }

  static DetectionState onJournalRecords(DetectionState detection, Fact.JournalRecords f) {
    return with(detection, draft -> draft.records = draft.records.with(f.node(), f));
  }

  /** A user who sees the fault knows that the last scan is out of date. */
  static DetectionState onFaultChanged(DetectionState before, Fact.FaultChanged f) {
    if (f.phase() != FaultPhase.VERIFIED) {
      return before;
    }
    return switch (f.fault()) {
      case WIPED_DISK -> updateFiles(before, f.targets().getFirst(), NodeScans::withoutScan);
      case FILES -> updateFiles(before, f.targets().getFirst(), NodeScans::withoutCleanScan);
      default -> before;
    };
  }

  static DetectionState onNodeKilled(DetectionState before, NodeId node) {
    return updateFiles(before, node, NodeScans::withoutCleanScan);
  }

  // States

  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  static DetectionState updateReplicas(DetectionState before, Fact fact, long at) {
    ReplicasState next = before.replicas().next(fact, at);
    return next == before.replicas() ? before : with(before, draft -> draft.replicas = next);
  }

  static DetectionState onReplicasAgree(DetectionState before, Fact.ReplicasAgree f) {
    boolean settled =
        before.damage().states().entrySet().stream()
            .allMatch(each ->
                each.getValue().integrity() == Integrity.INTACT
                    || f.nodes().contains(each.getKey()));
    return settled ? withoutDifference(before) : before;
  }

  static DetectionState withoutDifference(DetectionState before) {
    return withDifference(before, null, List.of());
  }

  static DetectionState onReplicasDiffer(DetectionState before, Fact.ReplicasDiffer f) {
    return withDifference(before, f, List.of());
  }

  static DetectionState withDifference(
      DetectionState before, Fact.@Nullable ReplicasDiffer difference, List<Fact.KeysDiffer> keys) {
    return with(
        before,
        draft -> {
          draft.difference = difference;
          draft.keys = keys;
        });
  }

  static DetectionState onKeysDiffer(DetectionState before, Fact.KeysDiffer f) {
    List<Fact.KeysDiffer> keys = new ArrayList<>(before.keys());
    keys.removeIf(old -> old.node().equals(f.node()));
    keys.add(f);
    return with(before, draft -> draft.keys = keys);
  }

  // Recovery

  static DetectionState onRepairChanged(
      DetectionState detection, Fact.RepairChanged f, long at, @Nullable CommandId cause) {
    RepairState before = detection.repairs().get(f.node());
    RepairState repair =
        new RepairState(
            f,
            f.phase() == RepairPhase.STARTED || before == null ? at : before.startedMicros(),
            f.foundMicros(),
            f.phase() == RepairPhase.STARTED ? null : at,
            cause,
            f.phase() != RepairPhase.STARTED && before != null && before.isObsolete());
    return with(
        detection,
        draft -> {
          draft.repairs = draft.repairs.with(f.node(), repair);
          draft.waits = draft.waits.without(f.node());
        });
  }

  static DetectionState withObsoleteRepair(DetectionState detection, NodeId node) {
    RepairState repair = detection.repairs().get(node);
    return repair == null
        ? detection
        : with(detection, draft -> draft.repairs = draft.repairs.with(node, repair.asObsolete()));
  }

  static DetectionState onRepairWaiting(DetectionState detection, Fact.RepairWaiting f) {
    return with(detection, draft -> draft.waits = draft.waits.with(f.node(), f));
  }

  static DetectionState withoutWaits(DetectionState detection) {
    return with(detection, draft -> draft.waits = NodeMap.empty());
  }

  static DetectionState onBackupWritten(
      DetectionState detection, Fact.BackupWritten f, boolean beforeRestore) {
    List<BackupState> backups = new ArrayList<>(detection.backups());
    backups.add(BackupState.of(f.backup(), beforeRestore));
    return withBackups(detection, backups);
  }

  static DetectionState onBackupsListed(DetectionState detection, Fact.BackupsListed f) {
    return withBackups(
        detection,
        f.backups().stream()
            .map(each ->
                detection
                    .backupNamed(each.name())
                    .orElse(BackupState.of(each, f.beforeRestore().contains(each.name())))
                    .sharedUpTo(f.sharedIndices().getOrDefault(each.name(), each.index())))
            .toList());
  }

  static DetectionState onLogAbandoned(DetectionState detection, long keptIndex) {
    return withBackups(
        detection, detection.backups().stream().map(view -> view.sharedUpTo(keptIndex)).toList());
  }

  private static DetectionState withBackups(DetectionState detection, List<BackupState> backups) {
    return with(
        detection,
        draft ->
            draft.backups =
                backups.subList(Math.max(0, backups.size() - MAX_BACKUPS), backups.size()));
  }

  static DetectionState onBackupChecked(DetectionState detection, Fact.BackupChecked f) {
    List<BackupState> backups =
        detection.backups().stream()
            .map(view -> view.backup().name().equals(f.name()) ? view.withDamage(f.damage()) : view)
            .toList();
    return with(detection, draft -> draft.backups = backups);
  }

  static DetectionState onBackupsCounted(DetectionState detection, Fact.BackupsCounted f) {
    return with(detection, draft -> draft.backupCounts = f);
  }

  static DetectionState onSuspicions(DetectionState detection, Fact.Suspicions f) {
    return with(detection, draft -> draft.suspicions = f.links());
  }

  private static DetectionState with(DetectionState before, Consumer<Draft> change) {
    Draft draft = new Draft(before);
    change.accept(draft);
    return draft.view();
  }

  /** A mutable copy of the state. */
  private static final class Draft {
    private NodeMap<NodeScans> files;
    private KnownDamage damage;
    private Fact.@Nullable ReplicasDiffer difference;
    private List<Fact.KeysDiffer> keys;
    private NodeMap<Fact.JournalRecords> records;
    private NodeMap<RepairState> repairs;
    private NodeMap<Fact.RepairWaiting> waits;
    private List<BackupState> backups;
    private Fact.BackupsCounted backupCounts;
    private List<LinkSuspicion> suspicions;
    private ReplicasState replicas;

    Draft(DetectionState detection) {
      files = NodeMap.copyOf(detection.files());
      damage = detection.damage();
      difference = detection.difference();
      keys = detection.keys();
      records = NodeMap.copyOf(detection.records());
      repairs = NodeMap.copyOf(detection.repairs());
      waits = NodeMap.copyOf(detection.waits());
      backups = detection.backups();
      backupCounts = detection.backupCounts();
      suspicions = detection.suspicions();
      replicas = detection.replicas();
    }

    DetectionState view() {
      return new DetectionState(
          files,
          damage,
          difference,
          keys,
          records,
          repairs,
          waits,
          backups,
          backupCounts,
          suspicions,
          replicas);
    }
  }
}
