package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.training.demo.Demo.Condition;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The condition that a part waits for, and the state at its start.
 *
 * @param led the leader at the start, or null
 * @param term that leader's term
 * @param committed the highest commit index at the start
 * @param staleToken the highest token of a recent stale write at the start, or -1
 */
public record WaitCondition(
    Condition what, @Nullable NodeId led, long term, long committed, long staleToken) {
  private static final Set<FaultKind> LINK_FAULTS =
      EnumSet.range(FaultKind.ISOLATE, FaultKind.MESSAGE);

  public static WaitCondition from(ConsoleState state, Condition what) {
    long committed = state.nodes().stream().mapToLong(ObservedNode::commitIndex).max().orElse(0);
    return new WaitCondition(
        what, state.service().leader(), state.service().term(), committed, staleTokenOf(state));
  }

  private static long staleTokenOf(ConsoleState state) {
    return state
        .work()
        .recentWrites(state.nowMicros())
        .filter(Fact.LedgerWritten::stale)
        .mapToLong(Fact.LedgerWritten::token)
        .max()
        .orElse(-1);
  }

  /** Whether the condition holds. */
  public boolean isMet(ConsoleState state) {
    return switch (what) {
      case NOTHING -> true;
      case LEADER_LOST ->
          led == null
              || !Objects.equals(led, state.service().leader())
              || term != state.service().term();
      case LEADER_READY -> hasReadyLeader(state);
      case NEW_LEADER -> hasReadyLeader(state) && state.service().term() > term;
      case ONE_LEADER ->
          hasReadyLeader(state)
              && state.nodes().stream().filter(node -> node.role() == Role.LEADER).count() == 1;
      case SERVICE_DOWN -> state.service().status() == ServiceStatus.DOWN;
      case SERVICE_UP ->
          state.service().status() == ServiceStatus.UP
              || state.service().status() == ServiceStatus.DEGRADED;
      case ALL_SERVED -> RecentService.of(state).servedPercent() >= 100;
      case ALL_RUNNING -> areAllNodesRunning(state);
      case CAUGHT_UP ->
          areAllNodesRunning(state)
              && hasReadyLeader(state)
              && state.remainingNodes().stream().allMatch(node -> node.commitIndex() >= committed);
      case DIFFERENT -> state.detection().difference() != null;
      case REPAIRED -> areAllNodesRunning(state) && isIntact(state);
      case AGREE -> isIntact(state) && areReplicasConsistent(state);
      case CONGESTED ->
          TrafficSummary.of(state).filter(TrafficSummary::starvesCriticalRequests).isPresent();
      case DEGRADED -> !isNormal(state);
      case COPING ->
          !isNormal(state) && TrafficSummary.of(state).filter(TrafficSummary::isCoping).isPresent();
      case LINKS_CLEAR ->
          state
              .timeline()
              .faultsWithin(state.nowMicros() - RecentService.WINDOW_MICROS, Long.MAX_VALUE)
              .stream()
              .noneMatch(fault -> LINK_FAULTS.contains(fault.kind()));
      case ONE_WORKER ->
          state.work().workers().working().size() == 1 && state.work().superseded().isEmpty();
      case TAKEOVER -> state.work().superseded().isPresent();
      case LATE_WRITE -> staleTokenOf(state) > staleToken;
      case NORMAL -> isNormal(state);
    };
  }

  /** Whether the cluster is healthy enough to start. */
  public static boolean isHealthy(ConsoleState state) {
    return areAllNodesRunning(state) && hasReadyLeader(state) && !state.areFaultsLocked();
  }

  private static boolean hasReadyLeader(ConsoleState state) {
    return state.service().leader() != null && state.service().leaderReady();
  }

  private static boolean areAllNodesRunning(ConsoleState state) {
    return state.remainingNodes().stream().allMatch(ObservedNode::canParticipate);
  }

  /** Whether no damage is known and no repair is in progress. */
  private static boolean isIntact(ConsoleState state) {
    DetectionState known = state.detection();
    return state.nodes().stream().noneMatch(node -> known.isDamaged(node.node()))
        && known.repairs().values().stream()
            .noneMatch(repair -> repair.last().phase() == RepairPhase.STARTED);
  }

  private static boolean areReplicasConsistent(ConsoleState state) {
    return state.detection().difference() == null
        && state.remainingNodes().stream()
            .allMatch(
                node -> state.detection().stateOf(node.node()).integrity() == Integrity.INTACT);
  }

  private static boolean isNormal(ConsoleState state) {
    LevelState level = state.degradation().level();
    return level == null || level.level() == ServiceLevel.NORMAL;
  }
}
