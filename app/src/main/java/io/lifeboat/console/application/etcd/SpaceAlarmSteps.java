package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.engine.TerminalStep;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.QuotaState.Compaction;
import io.lifeboat.console.application.state.StoreUse;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The way out of NOSPACE: free the space of old revisions, raise the quota where that is not
 * enough, and only then disarm the alarm, which the next write would otherwise raise again.
 */
final class SpaceAlarmSteps {
  /** etcd raises the alarm for a write that would exceed the quota, so a full file is below it. */
  private static final double FULL_SHARE = 0.9;

  private static final double MIB = 1 << 20;
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

  /** A defragmentation is logged at once, but sizes and compactions are sampled. */
  private static final long SAMPLING_MICROS = 2_000_000;

  private SpaceAlarmSteps() {}

  static TerminalStep next(ConsoleState state) {
    EtcdctlCommands commands = new EtcdctlCommands(state);
    return state.quota().databases().entrySet().stream()
        .filter(database -> database.getValue().share() >= FULL_SHARE)
        .min(Map.Entry.comparingByKey())
        .map(full -> makeRoom(full.getKey(), full.getValue(), state))
        .orElseGet(() ->
            new TerminalStep(
                Text.of(EtcdMsg.STEP_DISARM),
                Text.of(EtcdMsg.STEP_DISARM_BRINGS),
                AlarmKind.NO_SPACE.condition(),
                List.of(commands.disarm())));
  }

  private static TerminalStep makeRoom(NodeId node, StoreUse use, ConsoleState state) {
    EtcdctlCommands commands = new EtcdctlCommands(state);
    Text evidence = describe(node, use);
    Optional<Compaction> compaction =
        Optional.ofNullable(state.quota().compactions().get(node))
            .filter(last -> last.revision() >= commands.revision());
    Optional<ClusterEvent> defragmentation =
        compaction.flatMap(
            last -> findDefragmentation(node, last.seenMicros() - SAMPLING_MICROS, state));
    if (defragmentation.isEmpty()) {
      return new TerminalStep(
          Text.of(compaction.isEmpty() ? EtcdMsg.STEP_COMPACT : EtcdMsg.STEP_DEFRAGMENT),
          Text.of(EtcdMsg.STEP_COMPACT_BRINGS),
          evidence,
          commands.freeSpace(compaction.isEmpty()));
    }
    if (state.nowMicros() < defragmentation.get().untilMicros() + SAMPLING_MICROS) {
      return new TerminalStep(
          Text.of(EtcdMsg.STEP_WAIT, node), Text.of(PlanMsg.BY_ITSELF), evidence, List.of());
    }
    return raiseQuota(node, use, EtcdMsg.STEP_QUOTA_BRINGS, state);
  }

  /** Empty unless a member whose quota was lowered is about to reach it. */
  static Optional<TerminalStep> forGrowth(ConsoleState state) {
    Map<NodeId, Double> growing =
        state.run().deployment().external().exceeding(MemberMetric.PREDICTED_QUOTA_PERCENT);
    return state.quota().databases().entrySet().stream()
        .filter(database -> growing.containsKey(database.getKey()))
        .filter(database -> database.getValue().quotaBytes() < DEFAULT_QUOTA_BYTES)
        .min(Map.Entry.comparingByKey())
        .map(small ->
            raiseQuota(small.getKey(), small.getValue(), EtcdMsg.STEP_QUOTA_PREVENTS, state));
  }

  private static TerminalStep raiseQuota(
      NodeId node, StoreUse use, EtcdMsg reason, ConsoleState state) {
    long bytes = Math.max(DEFAULT_QUOTA_BYTES, 2 * use.bytes());
    return new TerminalStep(
        Text.of(EtcdMsg.STEP_QUOTA, node),
        Text.of(reason),
        describe(node, use),
        new EtcdctlCommands(state).raiseQuota(node, bytes));
  }

  private static Text describe(NodeId node, StoreUse use) {
    return Text.of(EtcdMsg.SIGN_FULL, node, use.bytes() / MIB, use.quotaBytes() / MIB);
  }

  private static Optional<ClusterEvent> findDefragmentation(
      NodeId node, long sinceMicros, ConsoleState state) {
    return state.events().reversed().stream()
        .filter(event -> event.title().key() == EtcdMsg.WORK_DEFRAGMENTATION)
        .filter(event -> event.nodes().contains(node) && event.untilMicros() >= sinceMicros)
        .findFirst();
  }
}
