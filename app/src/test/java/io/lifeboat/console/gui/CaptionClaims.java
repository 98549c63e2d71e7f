package io.lifeboat.console.gui;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.headline.WriteCount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What each caption of the shipped demonstrations says about the cluster, as a check of facts. */
@SuppressWarnings("UnnecessaryLambda") // The claims are composed with "and".
final class CaptionClaims {
  private static final Predicate<ConsoleState> LED = state -> state.service().leaderReady();
  private static final Predicate<ConsoleState> WHOLE =
      running(5).and(LED).and(state -> state.cutLinks().isEmpty());
  private static final Predicate<ConsoleState> NOTHING_LOST =
      state -> WriteCount.of(state).map(WriteCount::lost).equals(Optional.of(0L));
  private static final Predicate<ConsoleState> TAKEN_OVER = running(4).and(LED).and(NOTHING_LOST);
  private static final Predicate<ConsoleState> STOPPED =
      running(2).and(state -> state.service().status() == ServiceStatus.DOWN);
  private static final Predicate<ConsoleState> SERVED =
      state -> state.service().status() != ServiceStatus.DOWN && state.service().leaderReady();
  private static final Predicate<ConsoleState> EQUAL =
      WHOLE.and(state -> state.detection().difference() == null).and(prices("100"));
  private static final Predicate<ConsoleState> OUTVOTED =
      prices("100", "900")
          .and(state ->
              state.detection().difference() != null
                  && state.detection().difference().suspects().size() == 1);
  private static final Predicate<ConsoleState> OVERLOADED =
      state -> state.ledger().overload().isPresent();
  private static final Predicate<ConsoleState> SHED =
      OVERLOADED.and(
          traffic(traffic ->
              traffic.of(RequestPriority.BATCH).refused() > 0
                  && traffic.of(RequestPriority.CRITICAL).refused() == 0
                  && traffic.of(RequestPriority.CRITICAL).served() > 0));
  private static final Predicate<ConsoleState> FULL_SERVICE =
      OVERLOADED
          .negate()
          .and(
              traffic(traffic ->
                  traffic.total().refused() == 0
                      && traffic.of(RequestPriority.BATCH).served() > 0));
  private static final Predicate<ConsoleState> ALL_SERVED =
      WHOLE.and(
          traffic(traffic -> traffic.total().served() > 0 && traffic.total().timedOut() == 0));
  private static final Predicate<ConsoleState> STORM =
      WHOLE.and(traffic(traffic -> traffic.retryFactor() > 3 && traffic.total().served() == 0));
  private static final Predicate<ConsoleState> ONE_LEADER =
      LED.and(state -> state.nodes().stream().noneMatch(ObservedNode::staleLeader));
  private static final Predicate<ConsoleState> HOLES =
      state ->
          state.logs().slots().rows().values().stream()
              .anyMatch(row -> row.count(SlotState.HOLE) > 0);

  static final Map<String, List<Predicate<ConsoleState>>> ALL =
      Map.of(
          "three-mechanisms",
          List.of(
              EQUAL,
              OUTVOTED,
              OUTVOTED,
              EQUAL,
              EQUAL,
              WHOLE,
              WHOLE,
              TAKEN_OVER,
              TAKEN_OVER,
              TAKEN_OVER,
              TAKEN_OVER,
              WHOLE,
              FULL_SERVICE,
              FULL_SERVICE,
              OVERLOADED.and(
                  traffic(traffic -> traffic.starvesCriticalRequests() && !traffic.hasLimits())),
              SHED,
              FULL_SERVICE),
          "a-leader-dies",
          List.of(
              WHOLE,
              TAKEN_OVER,
              TAKEN_OVER,
              TAKEN_OVER,
              running(3).and(SERVED),
              STOPPED,
              STOPPED,
              running(5).and(SERVED),
              WHOLE.and(NOTHING_LOST)),
          "a-network-breaks",
          List.of(
              WHOLE,
              WHOLE,
              cutOff(1),
              cutOff(1),
              cutOff(1).and(ONE_LEADER),
              WHOLE,
              WHOLE,
              cutOff(2),
              cutOff(2).and(SERVED),
              WHOLE,
              frozen(1),
              frozen(1).and(SERVED),
              frozen(0).and(WHOLE),
              WHOLE.and(NOTHING_LOST)),
          "doing-less-on-purpose",
          List.of(
              traffic(traffic -> !traffic.hasLimits()),
              OVERLOADED.negate().and(traffic(traffic -> !traffic.hasLimits())),
              OVERLOADED.and(traffic(traffic -> traffic.isCongested() && !traffic.hasLimits())),
              OVERLOADED.and(traffic(traffic -> traffic.isCongested() && !traffic.hasLimits())),
              SHED.and(traffic(traffic -> !traffic.hasLimits() && traffic.isCoping())),
              SHED.and(traffic(traffic -> traffic.of(RequestPriority.BATCH).served() > 0)),
              OVERLOADED.and(traffic(traffic -> traffic.total().stale() > 0)),
              FULL_SERVICE,
              WHOLE.and(SERVED),
              STOPPED,
              STOPPED.and(
                  traffic(traffic ->
                      traffic.sum(each -> each.kind() == RequestKind.WRITE).refused() > 0)),
              WHOLE.and(SERVED)),
          "retry-storm",
          List.of(
              ALL_SERVED,
              ALL_SERVED,
              ALL_SERVED,
              ALL_SERVED,
              ALL_SERVED,
              STORM,
              STORM,
              STORM,
              ALL_SERVED,
              STORM,
              ALL_SERVED,
              OVERLOADED.negate().and(ALL_SERVED)),
          "paxos",
          List.of(
              WHOLE,
              WHOLE,
              TAKEN_OVER,
              TAKEN_OVER,
              TAKEN_OVER,
              TAKEN_OVER,
              TAKEN_OVER,
              WHOLE,
              HOLES,
              HOLES,
              running(4).and(LED),
              state -> state.logs().slots().takeover() != null,
              WHOLE,
              WHOLE,
              WHOLE,
              WHOLE,
              STOPPED,
              running(5).and(SERVED),
              WHOLE));

  private CaptionClaims() {}

  private static Predicate<ConsoleState> running(int count) {
    return state -> state.nodes().stream().filter(ObservedNode::canParticipate).count() == count;
  }

  private static Predicate<ConsoleState> cutOff(int count) {
    return LED.and(
        state -> state.service().available() == 5 - count && !state.cutLinks().isEmpty());
  }

  private static Predicate<ConsoleState> frozen(int count) {
    return state ->
        state.nodes().stream().filter(node -> node.status() == NodeStatus.FROZEN).count() == count;
  }

  private static Predicate<ConsoleState> traffic(Predicate<TrafficSummary> claim) {
    return state -> TrafficSummary.of(state).filter(claim).isPresent();
  }

  private static Predicate<ConsoleState> prices(String... values) {
    return state -> {
      Fact.ValuesSampled sample = state.detection().replicas().values();
      return sample != null
          && sample.keys().stream()
              .filter(key -> key.key().equals("price"))
              .flatMap(key -> key.values().stream())
              .map(KeySample.Held::value)
              .collect(Collectors.toSet())
              .equals(Set.of(values));
    };
  }
}
