package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Set;

/**
 * The known trouble with disks and the engine's store at one moment, for alarms.
 *
 * @param fullDisks disks without space for a node's log
 * @param slowDisks running nodes that report slow writes
 * @param isOutOfSpace whether the engine refuses writes for lack of space
 * @param storeAlarms the other conditions that it reports
 */
public record StorageConditions(
    Set<AlarmSubject.Disk> fullDisks,
    Set<NodeId> slowDisks,
    boolean isOutOfSpace,
    List<Fact.StoreAlarm> storeAlarms) {

  public StorageConditions {
    fullDisks = Set.copyOf(fullDisks);
  }

  void addSignalsTo(SignalCollector signals) {
    fullDisks.forEach(signals::addDiskFull);
    signals.addClusterCondition(AlarmKind.NO_SPACE, isOutOfSpace);
    signals.addStoreAlarms(storeAlarms);
    slowDisks.forEach(node -> signals.addNodeCondition(AlarmKind.SLOW_DISK, node, true));
  }
}
