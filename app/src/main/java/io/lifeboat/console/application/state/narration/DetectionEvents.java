package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Describes damage, differences between replicas, repairs and backups. */
final class DetectionEvents {

  private DetectionEvents() {}

  static EventText damageFound(NarrationContext context, Fact.DamageFound f) {
    Finding first = f.findings().getFirst();
    if (first.part() == FilePart.STATE) {
      return event(
          Severity.ABNORMAL,
          Text.of(DetectionMsg.VALUE_CHANGED, f.node(), RecoveryFormatter.of(first)),
          Text.of(DetectionMsg.VALUE_CHANGED_WHY),
          f.node());
    }
    if (first.kind() == FindingKind.EMPTY_DISK) {
      return event(
              Severity.ABNORMAL,
              Text.of(DetectionMsg.DISK_EMPTY, f.node()),
              Text.of(DetectionMsg.DISK_EMPTY_WHY),
              f.node())
          .withCauses(context.commandAsCause());
    }
    Text reason = Text.of(DetectionMsg.DAMAGE_FOUND_WHY);
    return event(
            Severity.ABNORMAL,
            Text.of(DetectionMsg.DAMAGE_FOUND, f.node(), f.total(), RecoveryFormatter.of(first)),
            f.occasion() == ScanOccasion.BEFORE_START
                ? joinSentences(reason, Text.of(DetectionMsg.DAMAGE_FOUND_BEFORE_START))
                : reason,
            f.node())
        .withCauses(context.commandAsCause());
  }

  static EventText recordWithheld(Fact.RecordWithheld f) {
    return event(
        Severity.ABNORMAL,
        Text.of(DetectionMsg.RECORD_WITHHELD, f.node(), f.index()),
        Text.of(DetectionMsg.RECORD_WITHHELD_WHY),
        f.node());
  }

  static EventText quarantined(NarrationContext context, Fact.NodeQuarantined f) {
    return event(
            Severity.ABNORMAL,
            Text.of(DetectionMsg.QUARANTINED, f.node()),
            Text.of(DetectionMsg.QUARANTINED_WHY, Phrases.toText(f.explanation())),
            f.node())
        .withCauses(
            context
                .commandAsCause()
                .withLast(Fact.DamageFound.class, d -> d.node().equals(f.node())));
  }

  static EventText recordsRead(NarrationContext context, Fact.JournalRecords f) {
    return event(
            Severity.NORMAL,
            Text.of(DetectionMsg.RECORDS_READ, f.node(), f.records().size()),
            Text.of(DetectionMsg.RECORDS_READ_WHY),
            f.node())
        .withCauses(context.commandAsCause());
  }

  static EventText replicasDiffer(NarrationContext context, Fact.ReplicasDiffer f) {
    Set<NodeId> all = new TreeSet<>();
    f.groups().forEach(group -> all.addAll(group.nodes()));
    DetectionState detection = context.after().detection();
    if (f.suspects().isEmpty() && !detection.isUndecided()) {
      List<NodeId> wrong = all.stream().filter(detection::hasChangedValue).toList();
      return EventText.of(
          Category.DETECTION,
          Severity.ABNORMAL,
          Text.of(DetectionMsg.REPLICAS_DIFFER_CHANGED, f.index(), Wording.of(wrong)),
          Text.of(DetectionMsg.REPLICAS_DIFFER_CHANGED_WHY),
          wrong);
    }
    if (f.suspects().isEmpty()) {
      return EventText.of(
          Category.DETECTION,
          Severity.ABNORMAL,
          Text.of(DetectionMsg.REPLICAS_CANNOT_TELL, f.index(), Wording.of(all)),
          Text.of(DetectionMsg.REPLICAS_CANNOT_TELL_WHY),
          all);
    }
    Set<NodeId> majority = NodeSet.copyOf(all).minusAll(f.suspects());
    List<Object> suspects = Wording.of(f.suspects());
    return EventText.of(
            Category.DETECTION,
            Severity.ABNORMAL,
            Text.of(DetectionMsg.REPLICAS_DIFFER, f.index(), suspects),
            Text.of(DetectionMsg.REPLICAS_DIFFER_WHY, Wording.of(majority), suspects),
            f.suspects())
        .withCauses(context.commandAsCause());
  }

  static EventText keysDiffer(NarrationContext context, Fact.KeysDiffer f) {
    return event(
            Severity.NOTICE,
            Text.of(DetectionMsg.KEYS_DIFFER, f.node(), f.reference(), f.total(), f.index()),
            Text.of(DetectionMsg.KEYS_DIFFER_WHY, f.compared(), f.keys()),
            f.node())
        .withCauses(
            context.causeFinder().withLast(Fact.ReplicasDiffer.class, d -> d.index() == f.index()));
  }

  static EventText stateReceived(Fact.StateReceived f) {
    return event(
        Severity.NORMAL,
        Text.of(DetectionMsg.STATE_RECEIVED, f.node(), f.from(), f.index()),
        Text.of(DetectionMsg.STATE_RECEIVED_WHY, f.node()),
        f.node(),
        f.from());
  }

  static EventText repairWaiting(Fact.RepairWaiting f) {
    return event(
        Severity.NOTICE,
        RecoveryFormatter.of(f),
        Text.of(DetectionMsg.REPAIR_WAITING_WHY),
        f.node());
  }

  static EventText repairChanged(NarrationContext context, Fact.RepairChanged f) {
    Text reason =
        Text.of(
            f.repair() == RepairKind.REBUILD
                ? DetectionMsg.REPAIR_REBUILD_WHY
                : DetectionMsg.REPAIR_RECORDS_WHY,
            Phrases.toText(f.explanation()));
    return event(severity(f.phase()), repairTitle(context, f), reason, f.node())
        .withCauses(
            context
                .commandAsCause()
                .withLast(reported ->
                    (reported.fact() instanceof Fact.DamageFound d && d.node().equals(f.node()))
                        || (reported.fact() instanceof Fact.ReplicasDiffer r
                            && r.suspects().contains(f.node()))));
  }

  private static Severity severity(RepairPhase phase) {
    return switch (phase) {
      case STARTED -> Severity.NORMAL;
      case COMPLETED -> Severity.NOTICE;
      case FAILED -> Severity.ABNORMAL;
    };
  }

  private static Text repairTitle(NarrationContext context, Fact.RepairChanged f) {
    return switch (f.phase()) {
      case STARTED ->
          Text.of(DetectionMsg.REPAIR_STARTED, f.node(), RecoveryFormatter.of(f.repair()));
      case FAILED -> Text.of(DetectionMsg.REPAIR_FAILED, f.node(), Phrases.toText(f.explanation()));
      case COMPLETED ->
          f.foundMicros() == null
              ? Text.of(DetectionMsg.REPAIR_COMPLETED, f.node(), RecoveryFormatter.of(f.repair()))
              : Text.of(
                  DetectionMsg.REPAIR_COMPLETED_AFTER,
                  f.node(),
                  RecoveryFormatter.of(f.repair()),
                  context.since(f.foundMicros()));
    };
  }

  static EventText backupWritten(NarrationContext context, Fact.BackupWritten f) {
    return event(
            Severity.NOTICE,
            Text.of(
                DetectionMsg.BACKUP_WRITTEN,
                f.backup().name(),
                f.backup().index(),
                f.backup().keys()),
            Text.of(DetectionMsg.BACKUP_WRITTEN_WHY))
        .withCauses(context.commandAsCause());
  }

  static EventText backupChecked(NarrationContext context, Fact.BackupChecked f) {
    String damage = f.damage();
    return event(
            damage == null ? Severity.NORMAL : Severity.ABNORMAL,
            damage == null
                ? Text.of(DetectionMsg.BACKUP_SOUND, f.name())
                : Text.of(DetectionMsg.BACKUP_DAMAGED, f.name(), damage),
            Text.of(
                damage == null ? DetectionMsg.BACKUP_SOUND_WHY : DetectionMsg.BACKUP_DAMAGED_WHY))
        .withCauses(context.commandAsCause());
  }

  static EventText backupRestored(NarrationContext context, Fact.BackupRestored f) {
    Long undone = f.undoneWrites();
    Text writes =
        undone == null
            ? Text.of(DetectionMsg.WRITES_UNDONE_NOT_KNOWN)
            : Text.of(DetectionMsg.WRITES_UNDONE, undone);
    return event(
            Severity.NOTICE,
            Text.of(DetectionMsg.BACKUP_RESTORED, f.backup().name(), writes),
            Text.of(DetectionMsg.BACKUP_RESTORED_WHY))
        .withCauses(context.commandAsCause());
  }

  static EventText historyResumed(Fact.HistoryResumed f) {
    return EventText.of(
        ClusterEvent.Category.STATE,
        f.lostWrites() > 0 ? ClusterEvent.Severity.ABNORMAL : ClusterEvent.Severity.NOTICE,
        f.lostWrites() > 0
            ? Text.of(DetectionMsg.HISTORY_LACKS_WRITES, f.lostWrites())
            : Text.of(DetectionMsg.HISTORY_HAS_ALL_WRITES),
        Text.of(DetectionMsg.HISTORY_RESUMED_WHY),
        List.of());
  }

  static EventText quorumRecovered(NarrationContext context, Fact.QuorumRecovered f) {
    Set<NodeId> nodes = new TreeSet<>(f.retired());
    nodes.add(f.node());
    Text title = Text.of(DetectionMsg.QUORUM_RECOVERED, f.node(), f.lostWrites(), f.folder());
    List<String> undone = f.undoneRestores();
    if (undone != null) {
      title =
          Wording.joinSentences(
              title, Text.of(DetectionMsg.RESTORE_UNDONE, String.join(", ", undone)));
    }
    return EventText.of(
            Category.DETECTION,
            f.lostWrites() > 0 || undone != null ? Severity.ABNORMAL : Severity.NOTICE,
            title,
            Text.of(DetectionMsg.QUORUM_RECOVERED_WHY, f.node(), f.lastIndex()),
            nodes)
        .withCauses(context.commandAsCause());
  }

  private static EventText event(Severity severity, Text title, Text reason, NodeId... nodes) {
    return EventText.of(Category.DETECTION, severity, title, reason, List.of(nodes));
  }
}
