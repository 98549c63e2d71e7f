package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.console.application.text.Text;
import java.util.Map;
import java.util.Set;

/**
 * The known damage at one moment, for alarms.
 *
 * @param files nodes with damaged files
 * @param quarantined nodes that are not started because of damage
 * @param empty nodes that have lost all their files
 * @param differing nodes whose state differs from the majority's
 * @param cannotTell whether states differ without a majority
 * @param repairFailed nodes whose last repair failed
 * @param scannedMicros when the files of each running node were last scanned, while background
 *     scans are on; on the fact clock
 */
public record DamageConditions(
    Set<NodeId> files,
    Set<NodeId> quarantined,
    Set<NodeId> empty,
    Set<NodeId> differing,
    boolean cannotTell,
    Set<NodeId> repairFailed,
    Map<NodeId, Long> scannedMicros) {

  /** An older scan is overdue. */
  static final long OVERDUE_MICROS = 10L * 60 * 1_000_000;

  public DamageConditions {
    files = NodeSet.copyOf(files);
    quarantined = NodeSet.copyOf(quarantined);
    empty = NodeSet.copyOf(empty);
    differing = NodeSet.copyOf(differing);
    repairFailed = NodeSet.copyOf(repairFailed);
    scannedMicros = NodeMap.copyOf(scannedMicros);
  }

  void addSignalsTo(SignalCollector signals) {
    files.forEach(node -> signals.addNodeCondition(AlarmKind.CORRUPTION_FOUND, node, true));
    quarantined.forEach(node -> signals.addNodeCondition(AlarmKind.QUARANTINED, node, true));
    for (NodeId node : empty) {
      AlarmSubject subject = new AlarmSubject.Node(node);
      signals.setTitle(
          new AlarmKey(AlarmKind.CORRUPTION_FOUND, subject), Text.of(AlarmMsg.DISK_EMPTY, node));
      signals.setTitle(
          new AlarmKey(AlarmKind.QUARANTINED, subject), Text.of(AlarmMsg.QUARANTINED_EMPTY, node));
    }
    differing.forEach(node -> signals.addNodeCondition(AlarmKind.REPLICA_DIFFERS, node, true));
    repairFailed.forEach(node -> signals.addNodeCondition(AlarmKind.REPAIR_FAILED, node, true));
    signals.addClusterCondition(AlarmKind.CANNOT_TELL, cannotTell);
    scannedMicros.forEach((node, at) ->
        signals.addNodeCondition(
            AlarmKind.SCRUB_OVERDUE,
            node,
            Long.valueOf(signals.afterRunningFor(at, OVERDUE_MICROS))));
  }
}
