package io.lifeboat.console.gui;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Role;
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

  private static final Predicate<ConsoleState> PAUSED = state -> state.clock().isPaused();
  private static final Predicate<ConsoleState> BACK = WHOLE.and(PAUSED.negate());
  private static final Predicate<ConsoleState> LEADERLESS =
      PAUSED.and(running(4)).and(inRole(Role.LEADER, 0));
  private static final Predicate<ConsoleState> SHORT_OF_VOTES =
      LEADERLESS.and(state ->
          state.nodes().stream()
              .anyMatch(node -> node.role() == Role.CANDIDATE && node.votesGranted().size() == 2));
  private static final Predicate<ConsoleState> SUCCEEDED =
      PAUSED.and(running(4)).and(inRole(Role.LEADER, 1));
  private static final Predicate<ConsoleState> ONE_WORKER =
      LED.and(state -> state.work().workers().working().size() == 1);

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
          "step-by-step",
          List.of(
              PAUSED.and(WHOLE),
              PAUSED.and(WHOLE),
              LEADERLESS.and(inRole(Role.CANDIDATE, 0)),
              LEADERLESS.and(inRole(Role.CANDIDATE, 1)),
              SHORT_OF_VOTES,
              SHORT_OF_VOTES,
              PAUSED.and(running(3)).and(LED),
              BACK,
              newestEntryOn(1),
              newestEntryOn(1),
              SUCCEEDED,
              BACK.and(NOTHING_LOST),
              newestEntryOn(1),
              newestEntryOn(1),
              SUCCEEDED,
              BACK.and(NOTHING_LOST),
              newestEntryOn(3),
              newestEntryOn(3),
              SUCCEEDED,
              BACK.and(NOTHING_LOST)),
          "two-sites-are-not-enough",
          List.of(
              WHOLE.and(losableSites(1)),
              running(3).and(SERVED),
              WHOLE,
              WHOLE,
              STOPPED,
              WHOLE.and(SERVED),
              WHOLE.and(losableSites(3)),
              running(3).and(LED),
              running(3).and(SERVED),
              WHOLE.and(
                  state -> state.sites().findNearerLeader(state.service().leader()).isEmpty())),
          "two-workers",
          List.of(
              ONE_WORKER,
              ONE_WORKER,
              ONE_WORKER,
              LED.and(state -> state.work().superseded().isPresent()),
              state -> state.work().hasAcceptedStaleWrites(),
              state -> state.work().hasAcceptedStaleWrites() && !state.isFencing(),
              state -> state.isFencing() && !state.work().acceptsStaleWrites(state.nowMicros())),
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

  private static Predicate<ConsoleState> inRole(Role role, int count) {
    return state ->
        state.nodes().stream().filter(node -> node.canParticipate() && node.role() == role).count()
            == count;
  }

  /** The clock stands, and this many logs end with an entry that is not committed. */
  private static Predicate<ConsoleState> newestEntryOn(int count) {
    return PAUSED
        .and(WHOLE)
        .and(state -> {
          long newest =
              state.nodes().stream()
                  .mapToLong(node -> node.indexes().lastLog())
                  .max()
                  .orElseThrow();
          return newest > state.highestCommitIndex()
              && state.nodes().stream().filter(node -> node.indexes().lastLog() == newest).count()
                  == count;
        });
  }

  /** Only sites with members count. */
  private static Predicate<ConsoleState> losableSites(int count) {
    return state ->
        state.system().sites().stream()
                .filter(site -> state.members().voters().stream().anyMatch(site.nodes()::contains))
                .filter(state.sites()::canLose)
                .count()
            == count;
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
