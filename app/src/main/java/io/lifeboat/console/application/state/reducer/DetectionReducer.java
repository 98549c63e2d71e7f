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
import io.lifeboat.console.application.state.DetectionView;
import io.lifeboat.console.application.state.DetectionView.BackupView;
import io.lifeboat.console.application.state.DetectionView.RepairView;
import io.lifeboat.console.application.state.FilesView;
import io.lifeboat.console.application.state.ReplicasView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Updates the known damage and repairs. */
final class DetectionReducer {
  private static final int MAX_BACKUPS = 50;

  private DetectionReducer() {}

  static DetectionView withDamage(DetectionView before, KnownDamage damage) {
    Draft draft = new Draft(before);
    draft.damage = damage;
    for (NodeId node : before.waits().keySet()) {
      if (before.isDamaged(node) && !damage.isDetected(node)) {
        draft.waits = draft.waits.without(node);
      }
    }
    damage
        .files()
        .forEach(
            (node, verdict) ->
                draft.files = draft.files.with(node, before.filesOf(node).with(verdict)));
    return draft.view();
  }

  // Files

  static DetectionView onScanProgress(DetectionView before, Fact.ScrubProgress f) {
    return updateFiles(before, f.node(), view -> view.withScanProgress(f));
  }

  static DetectionView onScanCompleted(DetectionView before, Fact.NodeScrubbed f, long at) {
    return updateFiles(before, f.node(), view -> view.withScanResult(f, at));
  }

  static DetectionView withoutScanProgress(DetectionView before, NodeId node) {
    return updateFiles(before, node, view -> view.withScanProgress(null));
  }

  /** Called when a node's files were deleted, so that earlier results no longer apply. */
  static DetectionView onNodeRemoved(DetectionView before, NodeId node) {
    return updateFiles(before, node, FilesView::withoutScan);
  }

  private static DetectionView updateFiles(
      DetectionView before, NodeId node, UnaryOperator<FilesView> change) {
    return with(
        before, draft -> draft.files = draft.files.with(node, change.apply(before.filesOf(node))));
  }

  static DetectionView onJournalRecords(DetectionView v, Fact.JournalRecords f) {
    return with(v, draft -> draft.records = draft.records.with(f.node(), f));
  }

  /** A user who sees the fault knows that the last scan is out of date. */
  static DetectionView onFaultChanged(DetectionView before, Fact.FaultChanged f) {
    if (f.phase() != FaultPhase.VERIFIED) {
      return before;
    }
    return switch (f.fault()) {
      case WIPED_DISK -> updateFiles(before, f.targets().getFirst(), FilesView::withoutScan);
      case FILES -> updateFiles(before, f.targets().getFirst(), FilesView::withoutCleanScan);
      default -> before;
    };
  }

  static DetectionView onNodeKilled(DetectionView before, NodeId node) {
    return updateFiles(before, node, FilesView::withoutCleanScan);
  }

  // States

  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  static DetectionView updateReplicas(DetectionView before, Fact fact, long at) {
    ReplicasView next = before.replicas().next(fact, at);
    return next == before.replicas() ? before : with(before, draft -> draft.replicas = next);
  }

  static DetectionView onReplicasAgree(DetectionView before, Fact.ReplicasAgree f) {
    boolean settled =
        before.damage().states().entrySet().stream()
            .allMatch(
                each ->
                    each.getValue().integrity() == Integrity.INTACT
                        || f.nodes().contains(each.getKey()));
    return settled ? withoutDifference(before) : before;
  }

  static DetectionView withoutDifference(DetectionView before) {
    return withDifference(before, null, List.of());
  }

  static DetectionView onReplicasDiffer(DetectionView before, Fact.ReplicasDiffer f) {
    return withDifference(before, f, List.of());
  }

  static DetectionView withDifference(
      DetectionView before, Fact.@Nullable ReplicasDiffer difference, List<Fact.KeysDiffer> keys) {
    return with(
        before,
        draft -> {
          draft.difference = difference;
          draft.keys = keys;
        });
  }

  static DetectionView onKeysDiffer(DetectionView before, Fact.KeysDiffer f) {
    List<Fact.KeysDiffer> keys = new ArrayList<>(before.keys());
    keys.removeIf(old -> old.node().equals(f.node()));
    keys.add(f);
    return with(before, draft -> draft.keys = keys);
  }

  // Recovery

  static DetectionView onRepairChanged(
      DetectionView v, Fact.RepairChanged f, long at, @Nullable CommandId cause) {
    RepairView before = v.repairs().get(f.node());
    RepairView repair =
        new RepairView(
            f,
            f.phase() == RepairPhase.STARTED || before == null ? at : before.startedMicros(),
            f.foundMicros(),
            f.phase() == RepairPhase.STARTED ? null : at,
            cause,
            f.phase() != RepairPhase.STARTED && before != null && before.isObsolete());
    return with(
        v,
        draft -> {
          draft.repairs = draft.repairs.with(f.node(), repair);
          draft.waits = draft.waits.without(f.node());
        });
  }

  static DetectionView withObsoleteRepair(DetectionView v, NodeId node) {
    RepairView repair = v.repairs().get(node);
    return repair == null
        ? v
        : with(v, draft -> draft.repairs = draft.repairs.with(node, repair.asObsolete()));
  }

  static DetectionView onRepairWaiting(DetectionView v, Fact.RepairWaiting f) {
    return with(v, draft -> draft.waits = draft.waits.with(f.node(), f));
  }

  static DetectionView withoutWaits(DetectionView v) {
    return with(v, draft -> draft.waits = NodeMap.empty());
  }

  static DetectionView onBackupWritten(
      DetectionView v, Fact.BackupWritten f, boolean beforeRestore) {
    List<BackupView> backups = new ArrayList<>(v.backups());
    backups.add(BackupView.of(f.backup(), beforeRestore));
    return withBackups(v, backups);
  }

  static DetectionView onBackupsListed(DetectionView v, Fact.BackupsListed f) {
    return withBackups(
        v,
        f.backups().stream()
            .map(
                each ->
                    v.backupNamed(each.name())
                        .orElse(BackupView.of(each, f.beforeRestore().contains(each.name())))
                        .sharedUpTo(f.sharedIndices().getOrDefault(each.name(), each.index())))
            .toList());
  }

  static DetectionView onLogAbandoned(DetectionView v, long keptIndex) {
    return withBackups(v, v.backups().stream().map(view -> view.sharedUpTo(keptIndex)).toList());
  }

  private static DetectionView withBackups(DetectionView v, List<BackupView> backups) {
    return with(
        v,
        draft ->
            draft.backups =
                backups.subList(Math.max(0, backups.size() - MAX_BACKUPS), backups.size()));
  }

  static DetectionView onBackupChecked(DetectionView v, Fact.BackupChecked f) {
    List<BackupView> backups =
        v.backups().stream()
            .map(view -> view.backup().name().equals(f.name()) ? view.withDamage(f.damage()) : view)
            .toList();
    return with(v, draft -> draft.backups = backups);
  }

  static DetectionView onBackupsCounted(DetectionView v, Fact.BackupsCounted f) {
    return with(v, draft -> draft.backupCounts = f);
  }

  static DetectionView onSuspicions(DetectionView v, Fact.Suspicions f) {
    return with(v, draft -> draft.suspicions = f.links());
  }

  private static DetectionView with(DetectionView before, Consumer<Draft> change) {
    Draft draft = new Draft(before);
    change.accept(draft);
    return draft.view();
  }

  /** A mutable copy of the state. */
  private static final class Draft {
    private NodeMap<FilesView> files;
    private KnownDamage damage;
    private Fact.@Nullable ReplicasDiffer difference;
    private List<Fact.KeysDiffer> keys;
    private NodeMap<Fact.JournalRecords> records;
    private NodeMap<RepairView> repairs;
    private NodeMap<Fact.RepairWaiting> waits;
    private List<BackupView> backups;
    private Fact.BackupsCounted backupCounts;
    private List<LinkSuspicion> suspicions;
    private ReplicasView replicas;

    Draft(DetectionView view) {
      files = NodeMap.copyOf(view.files());
      damage = view.damage();
      difference = view.difference();
      keys = view.keys();
      records = NodeMap.copyOf(view.records());
      repairs = NodeMap.copyOf(view.repairs());
      waits = NodeMap.copyOf(view.waits());
      backups = view.backups();
      backupCounts = view.backupCounts();
      suspicions = view.suspicions();
      replicas = view.replicas();
    }

    DetectionView view() {
      return new DetectionView(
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
