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
 * @param isNearlyFull whether an embedded engine's store is close to its quota
 * @param isFull whether it has reached its quota
 * @param isOutOfSpace whether an external engine refuses writes for lack of space
 * @param storeAlarms the other conditions that it reports
 */
public record StorageConditions(
    Set<AlarmSubject.Disk> fullDisks,
    Set<NodeId> slowDisks,
    boolean isNearlyFull,
    boolean isFull,
    boolean isOutOfSpace,
    List<Fact.StoreAlarm> storeAlarms) {

  public StorageConditions {
    fullDisks = Set.copyOf(fullDisks);
  }

  void addSignalsTo(SignalCollector signals) {
    fullDisks.forEach(signals::addDiskFull);
    signals.addClusterCondition(AlarmKind.STORE_NEARLY_FULL, isNearlyFull);
    signals.addClusterCondition(AlarmKind.STORE_FULL, isFull);
    signals.addClusterCondition(AlarmKind.NO_SPACE, isOutOfSpace);
    signals.addStoreAlarms(storeAlarms);
    slowDisks.forEach(node -> signals.addNodeCondition(AlarmKind.SLOW_DISK, node, true));
  }
}
