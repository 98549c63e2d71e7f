package io.lifeboat.console.application.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.StartWithFlags;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.ActivatePolicy;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecoveryPlanTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);

  private static Facts partitioned(Facts facts, Set<NodeId> one, Set<NodeId> other) {
    facts
        .requested("c-split", new PartitionNodes(one, other, 0))
        .fault("f9", FaultKind.PARTITION, 1, FaultPhase.VERIFIED, null, null, "c-split")
        .completed("c-split", Outcome.Ok.PLAIN);
    LinkShapes.between(one, other)
        .forEach(link -> facts.add(new Fact.LinkCut(link.from(), link.to())));
    return facts;
  }

  private static Facts damaged(Facts facts, FaultKind kind, int node) {
    return facts
        .fault("d" + node, kind, node, FaultPhase.VERIFIED, null, "done", "c1")
        .fault("d" + node, kind, node, FaultPhase.COMPLETED, null);
  }

  private static Facts wiped(Facts facts, int node) {
    return facts
        .killed(node)
        .fault("w" + node, FaultKind.WIPED_DISK, node, FaultPhase.VERIFIED, null, "done", "c1");
  }

  private static List<String> names(Facts facts) {
    return RecoveryPlan.of(facts.state()).steps().stream()
        .map(step -> ENGLISH.format(step.name()))
        .toList();
  }

  private static List<String> benefits(Facts facts) {
    return RecoveryPlan.of(facts.state()).steps().stream()
        .map(step -> ENGLISH.format(step.benefit()))
        .toList();
  }

  private static Facts threeFaults() {
    Facts facts = damaged(Facts.healthy(5).pause(5_000), FaultKind.STATE, 5);
    return partitioned(facts, Set.of(N1, N2), Set.of(N3, N4, N5)).killed(4);
  }

  @Test
  void healthyClusterHasNoSteps() {
    assertThat(RecoveryPlan.of(Facts.healthy(5).state())).isEqualTo(RecoveryPlan.NONE);
  }

  private static Facts withFullStore() {
    return Facts.healthy(3)
        .add(new Fact.QuotaUsed(1 << 20, 1 << 20))
        .pause(20_000)
        .add(new Fact.QuotaUsed(1 << 20, 1 << 20));
  }

  @Test
  void fullStoreIsOneStep() {
    assertThat(names(withFullStore())).containsExactly("The store has reached its quota");
  }

  @Test
  void policyThatRefusesWritesIsResetBeforeKeysAreDeleted() {
    Facts facts =
        withFullStore()
            .add(new Fact.PolicyActivated(Degradations.POLICY, "Ada", Degradations.EPOCH))
            .add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.POLICY))
            .add(
                new Fact.TreatmentsChanged(
                    Degradations.table(ServiceLevel.READ_ONLY),
                    Degradations.health(true, 1),
                    null));

    assertThat(RecoveryPlan.of(facts.state()).steps().getFirst().command())
        .isInstanceOf(ActivatePolicy.class);
    assertThat(names(facts)).hasSize(2).endsWith("The store has reached its quota");
  }

  static Stream<Fact> heldWrites() {
    return Stream.of(
        new Fact.BreakerChanged(Degradations.breaker(BreakerState.OPEN)),
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.READ_ONLY), Degradations.health(false, 1), null));
  }

  @ParameterizedTest
  @MethodSource("heldWrites")
  void deleteWaitsForGatewayOnlyRightAfterFault(Fact hold) {
    Facts facts =
        withFullStore()
            .fault("f1", FaultKind.OVERLOAD, 1, FaultPhase.VERIFIED, null)
            .add(hold)
            .fault("f1", FaultKind.OVERLOAD, 1, FaultPhase.COMPLETED, null);

    assertThat(names(facts))
        .containsExactly("Wait for the cluster to settle", "The store has reached its quota");
    assertThat(names(facts.pause(16_000).add(new Fact.QuotaUsed(1 << 20, 1 << 20))))
        .containsExactly("The store has reached its quota");
  }

  @Test
  void serviceComesBeforeDataAndRepairWaitsForQuorum() {
    Facts facts = threeFaults();

    assertThat(names(facts))
        .containsExactly("Start n4", "End partition", "Compare replicas", "Repair n5");
    assertThat(benefits(facts).getFirst())
        .isEqualTo("n3, n4 and n5 are then a majority, and clients are served.");
    assertThat(benefits(facts).getLast()).endsWith("the quorum needs it until then.");
  }

  @Test
  void statusBarNamesLostQuorumAndNotLatestDamage() {
    ConsoleState state = damaged(threeFaults().pause(3_000), FaultKind.STATE, 3).state();

    assertThat(ENGLISH.format(Headline.of(state).sentence()))
        .isEqualTo(
            "Clients are not served. Only 2 of 5 nodes can work together, and 3 are needed.");
    assertThat(Headline.of(state).reason()).isEqualTo(RecoveryPlan.of(state).reason());
  }

  @Test
  void startThatMakesNoMajorityIsNotFirst() {
    Facts facts = partitioned(Facts.healthy(5), Set.of(N1, N2), Set.of(N3, N4, N5));
    facts
        .killed(1)
        .add(new Fact.NodeFrozen(N3))
        .fault("f1", FaultKind.FREEZE, 3, FaultPhase.VERIFIED, null);

    assertThat(names(facts)).containsExactly("Unfreeze n3", "End partition", "Start n1");
  }

  @Test
  void oneRemedyForQuorumIsPreferredToTwoAlsoUnderOverload() {
    Facts facts = partitioned(Facts.healthy(5), Set.of(N1, N2), Set.of(N3, N4, N5));
    facts.killed(4).killed(5).fault("f1", FaultKind.OVERLOAD, 1, FaultPhase.VERIFIED, null);

    assertThat(names(facts))
        .containsExactly("End partition", "End overload", "Start n4", "Start n5");
  }

  @Test
  void switchIsReleasedOnlyOnceClientsReachLeader() {
    Facts facts =
        Facts.healthy(3)
            .add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON));
    partitioned(facts, Set.of(NodeId.CLIENT), Set.of(N1));

    assertThat(names(facts)).containsExactly("End partition", "Set “read-only” back to auto");
  }

  @Test
  void overloadEndsBeforeFollowersSlowDisk() {
    Facts facts =
        Facts.healthy(5)
            .fault("f1", FaultKind.SLOW_DISK, 2, FaultPhase.VERIFIED, null)
            .fault("f2", FaultKind.OVERLOAD, 1, FaultPhase.VERIFIED, null);

    assertThat(names(facts).getFirst()).isEqualTo("End overload");
  }

  @Test
  void brokenSafetyPropertyIsNotWaitedFor() {
    Facts facts = Facts.healthy(3).ready(2, 1).pause(1_000).levels(1, 1, 1, 6);

    assertThat(facts.state().safety().hasViolation()).isTrue();
    assertThat(names(facts)).containsExactly("Nothing is left to repair");
  }

  @Test
  void dataComesBeforeMarginIfOthersAreMajority() {
    Facts facts = damaged(Facts.healthy(5).killed(2), FaultKind.FILES, 3);

    assertThat(names(facts)).containsExactly("Scan files of n3", "Repair n3", "Start n2");
    assertThat(benefits(facts).getLast())
        .isEqualTo("n2 catches up. The cluster can then lose 2 nodes.");
  }

  @Test
  void killedNodeWithWrongValueOnlyNeedsStart() {
    assertThat(names(damaged(Facts.healthy(3), FaultKind.STATE, 2).killed(2)))
        .containsExactly("Start n2");
  }

  @Test
  void dataIsGivenUpOnlyIfNothingElseBringsQuorum() {
    Facts facts = wiped(Facts.healthy(3).killed(1), 2);
    assertThat(names(facts)).containsExactly("Start n1", "Repair n2");

    wiped(facts, 3);
    assertThat(names(facts)).containsExactly("Start n1", "Recover quorum from n1");
    assertThat(RecoveryPlan.of(facts.state()).steps())
        .extracting(PlanStep::losesData)
        .containsExactly(false, true);
    assertThat(benefits(facts).getLast()).contains("No other step", "index");
  }

  @Test
  void healAllStopsBeforeLossOfData() {
    Facts facts = wiped(wiped(Facts.healthy(3), 2), 3);
    HealingProcedure healing = new HealingProcedure(facts.state(), "", true, (_, _) -> true, 0);
    assertThat(healing.nextCommands(facts.state(), 1)).containsExactly(new HealAll(""));
    facts
        .fault("w2", FaultKind.WIPED_DISK, 2, FaultPhase.COMPLETED, null)
        .fault("w3", FaultKind.WIPED_DISK, 3, FaultPhase.COMPLETED, null);

    assertThat(healing.nextCommands(facts.state(), 2)).isEmpty();
    assertThat(healing.isFinished()).isTrue();
    assertThat(ENGLISH.format(healing.headline(facts.state(), 0).sentence()))
        .isEqualTo(
            "Heal all has stopped before a step that may lose data: Recover quorum from n1.");
  }

  @Test
  void forcedSwitchDoesNotHoldUpRecovery() {
    Facts facts =
        Facts.healthy(3)
            .add(Degradations.turned(DegradeSwitch.SHED_BATCH, SwitchPosition.FORCED_ON));

    assertThat(names(wiped(wiped(facts, 2), 3))).containsExactly("Recover quorum from n1");
  }

  @Test
  void readOnlyEndsBeforeKeysAreDeletedAndPromisesNoService() {
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.QuotaUsed(4 << 20, 4 << 20))
            .add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON))
            .killed(3)
            .pause(6_000)
            .levels(1, 1, 1, 6);

    assertThat(names(facts))
        .containsSubsequence("Set “read-only” back to auto", "The store has reached its quota");
    assertThat(benefits(facts)).noneMatch(benefit -> benefit.contains("served"));
  }

  private static Facts failedStart(Facts facts, String id) {
    return facts
        .requested(id, new StartNode(N2))
        .completed(id, new Outcome.Fail(FailReason.ENGINE, Explanation.NO_ANSWER.of()));
  }

  @Test
  void failedStepSaysWhyAndGivesWayAfterSecondTry() {
    Facts facts = failedStart(Facts.healthy(5).killed(2).killed(3), "c1");
    assertThat(names(facts)).containsExactly("Start n2", "Start n3");
    assertThat(benefits(facts).getFirst()).startsWith("The last try did not succeed: ");

    failedStart(facts, "c2");
    assertThat(names(facts)).containsExactly("Start n3", "Cannot go on with “Start n2”");
    assertThat(benefits(facts).getLast()).contains("Waiting will not help");

    facts.requested("c3", new HealAll("")).completed("c3", Outcome.Ok.PLAIN);
    assertThat(names(facts)).containsExactly("Start n2", "Start n3");
  }

  @Test
  void nodeThatKeepsExitingIsNotStartedForEver() {
    Facts facts = Facts.healthy(3).killed(2);
    for (String id : List.of("c1", "c2")) {
      facts.requested(id, new StartWithFlags(N2, List.of())).completed(id, Outcome.Ok.PLAIN);
    }
    assertThat(names(facts)).containsExactly("Cannot go on with “Start n2”");

    assertThat(names(facts.pause(61_000).levels(1, 1, 1, 6))).containsExactly("Start n2");
  }

  @Test
  void waitingSaysForWhat() {
    Facts facts = damaged(Facts.healthy(5), FaultKind.STATE, 2).killed(2).killed(1);
    facts.add(new Fact.NodeStarted(N1, 1, 10)).add(new Fact.NodeStarted(N2, 1, 10));

    assertThat(names(facts).getFirst()).isEqualTo("Wait for the election");
    assertThat(RecoveryPlan.of(facts.state()).nextAction()).isEmpty();
  }
}
