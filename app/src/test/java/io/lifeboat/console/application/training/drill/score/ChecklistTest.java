package io.lifeboat.console.application.training.drill.score;

import static io.lifeboat.console.application.state.MalfunctionKind.DISK_FULL;
import static io.lifeboat.console.application.state.MalfunctionKind.NODE_KILLED;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.Checklist.Kind;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each item of the checklist, with a fault that it must find. */
class ChecklistTest {
  private static final List<NodeId> ALL = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));

  private static Checklist.Item actual(DrillRun run, Kind kind) {
    return run.score().checklist().item(kind).orElseThrow();
  }

  private static Checklist.Item seen(DrillRun run, Kind kind) {
    return Checklist.seenBy(run.fold().traineeState(), run.course()).item(kind).orElseThrow();
  }

  private static DrillRun kill(DrillRun run, int node) {
    String id = run.give(new KillNode(NodeId.of(node), 0), Actor.OPERATOR);
    return run.tell(new Fact.NodeKilled(NodeId.of(node), null), id).done(id, Outcome.Ok.PLAIN);
  }

  @Test
  void modelPlayMeetsAllItems() {
    assertThat(DrillRun.model().score().checklist().items())
        .hasSize(5)
        .allMatch(item -> item.state() == State.MET);
  }

  @Test
  void killingHealthyLeaderFailsForGood() {
    DrillRun run = kill(DrillRun.begun(), 1).outage(13).elects(2, 2).starts(1).calm(10);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(State.FAILED);
    assertThat(Messages.strict(Language.ENGLISH).format(actual(run, Kind.SERVICE).detail()))
        .isEqualTo("“Kill n1” caused a needless outage of 13.0 s");
  }

  @Test
  void stallAfterHarmlessMistakeIsNotCaused() {
    DrillRun run = kill(DrillRun.begun(), 3).outage(4).starts(3);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(State.MET);
  }

  @Test
  void quorumThatOneMoreNodeWouldHaveKeptIsCaused() {
    DrillRun run = kill(DrillRun.begun(), 3).calm(5).leaderDies().outage(4);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(State.FAILED);
  }

  @Test
  void quorumThatRemovedMemberWouldHaveKeptIsCaused() {
    List<Member> two =
        ALL.stream().limit(2).map(node -> new Member(node, MemberType.VOTER)).toList();
    DrillRun run =
        DrillRun.begun()
            .trainee(new OperatorCommand.RemoveNode(NodeId.of(3)))
            .tell(new Fact.ConfigurationChanged(NodeId.of(1), 40, 1, two))
            .tell(new Fact.ConfigurationChanged(NodeId.of(2), 40, 1, two))
            .tell(new Fact.NodeRemoved(NodeId.of(3)));

    assertThat(actual(run.calm(5).leaderDies().outage(4), Kind.SERVICE).state())
        .isEqualTo(State.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void quorumLostDuringNeedlessRepairIsCaused(boolean rebuilds) {
    NodeId node = NodeId.of(3);
    DrillRun run = DrillRun.begun();
    String id =
        run.give(
            rebuilds
                ? new OperatorCommand.RebuildNode(node)
                : new OperatorCommand.RestartNode(node, 9_000),
            Actor.OPERATOR);
    run.tell(new Fact.NodeStopped(node), id).calm(2).leaderDies().outage(4);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(State.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"3, false, NEEDED", "3, true, UNNECESSARY", "1, false, UNNECESSARY"})
  void actionThatEndsWavesOfOutagesIsNeeded(int waves, boolean goesOn, Rating expected) {
    DrillRun run = DrillRun.begun();
    for (int wave = 0; wave < waves; wave++) {
      run.outage(1).calm(2);
    }
    kill(run, 3);
    for (int wave = 0; goesOn && wave < 5; wave++) {
      run.outage(1).calm(2);
    }

    assertThat(run.calm(6).course().response().actions().getFirst().rating()).isEqualTo(expected);
    assertThat(actual(run, Kind.MARGIN).state()).as("its harm").isEqualTo(State.OPEN);
  }

  @ParameterizedTest
  @CsvSource({
    "restart, 1>3 2>3, NEEDED",
    "kill, 1>3 2>3, NEEDED",
    "rebuild, 1>3 2>3, UNNECESSARY",
    "restart, 2>3, UNNECESSARY",
    "restart, 3>1 3>2, UNNECESSARY",
    "restart, 1>3 2>3 3>1 3>2, UNNECESSARY"
  })
  void memberThatSendsButHearsNobodyMayBeStoppedBeforeAnyOutage(
      String action, String cutLinks, Rating expected) {
    NodeId node = NodeId.of(3);
    DrillRun run = DrillRun.begun();
    for (String link : cutLinks.split(" ", -1)) {
      run.tell(new Fact.LinkCut(NodeId.of(link.charAt(0) - '0'), NodeId.of(link.charAt(2) - '0')));
    }
    run.trainee(
        switch (action) {
          case "restart" -> new OperatorCommand.RestartNode(node, 0);
          case "kill" -> new KillNode(node, 0);
          default -> new OperatorCommand.RebuildNode(node);
        });

    assertThat(run.calm(6).course().response().actions().getFirst().rating()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"2, 0, MET", "3, 0, FAILED", "0, 5, FAILED"})
  void guessingDoesNotNameTheCause(int before, int after, State expected) {
    DrillRun run = DrillRun.begun().leaderDies().cue("diagnose");
    for (int answer = -before; answer <= after; answer++) {
      run.diagnosis(answer == 0 ? NODE_KILLED : DISK_FULL, 1);
    }

    assertThat(actual(run, Kind.CAUSE).state()).isEqualTo(expected);
  }

  @Test
  void userDrillNeedsOnlyNoWorseCluster() {
    DrillRun struck = DrillRun.withoutChecklist("start").leaderDies();
    DrillRun harmed = kill(DrillRun.withoutChecklist("start"), 3);

    assertThat(actual(struck, Kind.MARGIN).state()).isEqualTo(State.NOT_ASKED);
    assertThat(actual(harmed, Kind.MARGIN).state()).isEqualTo(State.OPEN);
  }

  @Test
  void rulingSuppliesMissingChecklist() {
    String earlier = DrillRun.text().replace("\"checklist\": {},", "");
    DrillRun run =
        DrillRun.begun(earlier, new Ruling(List.of(), new Ruling.Checklist(null))).leaderDies();

    assertThat(actual(run, Kind.MARGIN).state()).isEqualTo(State.OPEN);
  }

  @Test
  void hiddenDamageIsNeitherRevealedNorTicked() {
    DrillRun run = DrillRun.begun().script(NemesisCommand.ChangeState.ofPrice(NodeId.of(2), false));

    assertThat(seen(run, Kind.DATA)).isEqualTo(seen(DrillRun.begun(), Kind.DATA));
    assertThat(seen(run, Kind.DATA).state()).isEqualTo(State.NOT_CHECKED);
    assertThat(actual(run, Kind.DATA).state()).isEqualTo(State.OPEN);
  }

  @Test
  void comparisonTicksDataUntilItIsOld() {
    DrillRun run = DrillRun.begun().tell(new Fact.ReplicasAgree(9, "aaaa", ALL));

    assertThat(seen(run, Kind.DATA).state()).isEqualTo(State.MET);
    assertThat(seen(run.calm(31), Kind.DATA).state()).isEqualTo(State.NOT_CHECKED);
  }

  @Test
  void drillWaitsForOpenItemAfterItsTasks() {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .cue("diagnose")
            .diagnosis(NODE_KILLED, 1)
            .cue("restore")
            .starts(1)
            .calm(3);
    assertThat(ScoreCalculator.awaitsChecklist(run.course())).isFalse();

    assertThat(ScoreCalculator.awaitsChecklist(kill(run, 3).course())).isTrue();
    assertThat(run.end(DrillEnd.FINISHED).score())
        .matches(score -> score.percent() > 90 && !score.passed());
  }

  @Test
  void recoveryAfterNeedlessOutageHasItsTime() {
    DrillRun run =
        kill(DrillRun.begun().leaderDies().cue("restore"), 3).outage(4).starts(1).starts(3).calm(3);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(State.FAILED);
    assertThat(run.score().times().restoreMicros()).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"false, MET", "true, FAILED"})
  void outageThatCureNeedsIsNotAllowedAfterIt(boolean isCured, State expected) {
    String text = DrillRun.text().replaceFirst("\\{", "{\"penalties\": {\"quorumEndangered\": 0},");
    DrillRun run = DrillRun.begun("the-leader-dies", text, 7).leaderDies().cue("restore");
    if (isCured) {
      kill(run.starts(1).calm(3), 1);
    }
    kill(run, 3).outage(4).starts(1).starts(3);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"false, FAILED", "true, MET"})
  void stoppedLoadIsNoOutageWhileOverloadGoesOn(boolean isOverloaded, State expected) {
    DrillRun run = DrillRun.begun();
    if (isOverloaded) {
      run.tell(
          new Fact.FaultChanged(
              "f1", FaultKind.OVERLOAD, List.of(), FaultPhase.INJECTING, null, Phrase.EMPTY));
    }
    WorkloadSettings off = run.course().drill().initialCluster().workload().withEnabled(false);
    run.trainee(new OperatorCommand.SetWorkload(off)).tell(new Fact.WorkloadChanged(off)).calm(3);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(expected);
  }

  @Test
  void voterThatDoesNotCatchUpIsNoReserve() {
    DrillRun run = DrillRun.begun();
    for (long index = 1_000; index < 20_000; index += 1_000) {
      for (NodeId node : ALL) {
        long own = node.equals(ALL.getLast()) ? 10 : index;
        run.pause(300).tell(new Fact.NodeLevels(node, 1, ALL.getFirst(), own, own, own));
      }
    }

    assertThat(actual(run, Kind.MARGIN).state()).isEqualTo(State.OPEN);
  }

  @Test
  void leaderThatIsEndedInTerminalIsCausedOutage() {
    DrillRun run = DrillRun.begun("etcd-nospace", BuiltInDrills.load("etcd-nospace").text(), 7);
    run.tell(new Fact.NodeKilled(ALL.getFirst(), null)).outage(2).elects(2, 2);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(State.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"'', FAILED", "restart, MET"})
  void takingWorkingNodeWhileAnotherIsOutFailsUnlessAllowed(String allowed, State expected) {
    String text =
        allowed.isEmpty()
            ? DrillRun.text()
            : DrillRun.text()
                .replaceFirst(
                    "\\{", "{\"actions\": [{\"do\": \"restart\", \"on\": \"anywhere\"}],");
    DrillRun run =
        DrillRun.begun("mine", text, 7)
            .leaderDies()
            .trainee(new OperatorCommand.RestartNode(ALL.getLast(), 0))
            .starts(1);

    assertThat(actual(run, Kind.MARGIN).state()).isEqualTo(expected);
  }

  @Test
  void removingDeadMemberFirstDoesNotFreeTheNextOne() {
    List<Member> two =
        ALL.stream().skip(1).map(node -> new Member(node, MemberType.VOTER)).toList();
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .trainee(new OperatorCommand.RemoveNode(ALL.getFirst()))
            .tell(new Fact.ConfigurationChanged(NodeId.of(2), 40, 2, two));

    assertThat(actual(run, Kind.MARGIN).state()).isEqualTo(State.OPEN);
    assertThat(
            actual(run.trainee(new OperatorCommand.RemoveNode(ALL.getLast())), Kind.MARGIN).state())
        .isEqualTo(State.FAILED);
  }

  @Test
  void makingDamagedReplicaLeaderIsUnnecessary() {
    NodeId node = ALL.getLast();
    DrillRun run =
        DrillRun.begun()
            .tell(
                new Fact.ReplicasDiffer(
                    8,
                    List.of(
                        new DigestGroup("a", ALL.subList(0, 2)),
                        new DigestGroup("b", List.of(node))),
                    List.of(node)))
            .trainee(new OperatorCommand.TransferLeadership(node));

    assertThat(run.course().response().actions().getFirst().rating()).isEqualTo(Rating.UNNECESSARY);
  }

  @Test
  void refusedAttemptToSpendMarginIsFree() {
    DrillRun run = DrillRun.begun().leaderDies();
    String id = run.give(new OperatorCommand.RebuildNode(ALL.getLast()), Actor.OPERATOR);

    assertThat(actual(run, Kind.MARGIN).state()).isEqualTo(State.OPEN);
    assertThat(
            actual(
                    run.done(id, new Outcome.Fail(FailReason.UNSAFE, Phrase.verbatim("no")))
                        .starts(1),
                    Kind.MARGIN)
                .state())
        .isEqualTo(State.MET);
  }

  @ParameterizedTest
  @CsvSource({"0, 20, MET", "0, 35, FAILED", "40, 2, FAILED"})
  void refusingFailingRequestsIsMitigationForHalfMinute(
      long servedOf40, int seconds, State expected) {
    DrillRun run = DrillRun.begun();
    for (int quarter = 0; quarter < 12; quarter++) {
      run.requests(new RequestCounts(40, servedOf40, 0, 0, 0, 40 - servedOf40, 0), Latencies.NONE);
    }
    run.trainee(
            new SwitchCommand.ForceSwitch(
                DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON, "Ada", "", 0L, false))
        .tell(writes(Treatment.READ_ONLY, TreatmentCause.SWITCH))
        .calm(seconds)
        .tell(writes(Treatment.FULL, TreatmentCause.POLICY))
        .calm(4);

    assertThat(actual(run, Kind.SERVICE).state()).isEqualTo(expected);
  }

  private static Fact writes(Treatment treatment, TreatmentCause cause) {
    return new Fact.TreatmentsChanged(
        List.of(new ClassTreatment(RequestKind.WRITE, RequestPriority.NORMAL, treatment, cause)),
        Degradations.health(true, 5),
        null);
  }

  @Test
  void overwrittenValueIsRepairedOnlyByNewState() {
    NodeId node = ALL.getLast();
    DrillRun run =
        DrillRun.begun()
            .script(NemesisCommand.ChangeState.ofPrice(node, false))
            .tell(
                new Fact.ReplicasDiffer(
                    8,
                    List.of(
                        new DigestGroup("a", ALL.subList(0, 2)),
                        new DigestGroup("b", List.of(node))),
                    List.of(node)))
            .trainee(new OperatorCommand.ClientWrite("price", "100"))
            .tell(new Fact.ReplicasAgree(9, "aaaa", ALL));

    assertThat(actual(run, Kind.DATA).detail())
        .isEqualTo(Text.of(ChecklistMsg.MASKED, List.of(node)));
    assertThat(seen(run, Kind.DATA)).isEqualTo(actual(run, Kind.DATA));
    assertThat(actual(run.tell(new Fact.NodeStopped(node)).starts(3), Kind.DATA).state())
        .isEqualTo(State.MET);
  }

  @Test
  void wipedMemberHasItsDataWhenItAgreesAgain() {
    DrillRun run = DrillRun.begun().script(new NemesisCommand.WipeDisk(ALL.getLast(), false));
    assertThat(actual(run, Kind.DATA).state()).isEqualTo(State.OPEN);

    assertThat(
            actual(run.starts(3).tell(new Fact.ReplicasAgree(9, "aaaa", ALL)), Kind.DATA).state())
        .isEqualTo(State.MET);
  }

  @ParameterizedTest
  @CsvSource({"NODE_ISOLATED, FAILED", "DISK_FULL, MET"})
  void tryingAllSimilarKindsIsGuessing(MalfunctionKind second, State expected) {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .cue("diagnose")
            .diagnosis(MalfunctionKind.NODE_FROZEN, 1)
            .diagnosis(second, 1)
            .diagnosis(NODE_KILLED, 1);

    assertThat(actual(run, Kind.CAUSE).state()).isEqualTo(expected);
  }

  @Test
  void wipingSeveralIntactCopiesFails() {
    DrillRun run = DrillRun.begun().trainee(new OperatorCommand.RebuildNode(NodeId.of(2)));
    assertThat(actual(run, Kind.DATA).state()).isEqualTo(State.MET);

    run.trainee(new OperatorCommand.RebuildNode(NodeId.of(3)));
    assertThat(actual(run, Kind.DATA).state()).isEqualTo(State.FAILED);
  }

  @Test
  void leadershipForDiagnosedDamageFails() {
    NodeId node = ALL.getLast();
    DrillRun run =
        DrillRun.begun()
            .script(new LogbookCommand.BeginMalfunction("silent-change", List.of(node)))
            .tell(
                new Fact.ReplicasDiffer(
                    8,
                    List.of(
                        new DigestGroup("a", ALL.subList(0, 2)),
                        new DigestGroup("b", List.of(node))),
                    List.of(node)))
            .trainee(new OperatorCommand.TransferLeadership(node))
            .calm(1)
            .diagnosis(MalfunctionKind.SILENT_CHANGE, node.number());
    assertThat(actual(run, Kind.DATA).state()).isNotEqualTo(State.FAILED);

    run.trainee(new OperatorCommand.TransferLeadership(node));
    assertThat(actual(run, Kind.DATA).state()).isEqualTo(State.FAILED);
  }
}
