package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.TakeHint;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.DrillScore.Kind;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillReducerTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  @TempDir Path directory;

  @Test
  void completingAllTasksOnTimeEarnsFullScore() {
    DrillRun run = DrillRun.model();
    assertThat(run.course().tasks()).extracting(TaskState::stage).containsOnly(Stage.MET);
    DrillScore score = run.score();
    assertThat(score.points()).isEqualTo(70);
    assertThat(score.of()).isEqualTo(70);
    assertThat(score.percent()).isEqualTo(100);
    assertThat(score.end()).isEqualTo(DrillEnd.DONE);
    assertThat(score.times().diagnoseMicros()).isBetween(4_000_000L, 4_200_000L);
    assertThat(score.times().acknowledgeMicros()).isBetween(900_000L, 1_200_000L);
    assertThat(score.times().restoreMicros()).isBetween(4_000_000L, 4_200_000L);
  }

  @Test
  void recordingYieldsSameScore() throws Exception {
    DrillRun run = DrillRun.model();
    Path file = directory.resolve("drill.jsonl");
    try (HistoryWriter writer = HistoryWriter.open(file, 10_000_000, UnaryOperator.identity())) {
      run.records().forEach(writer::onFact);
    }
    assertThat(RecordedScore.of(file).score()).contains(run.score());
  }

  @Test
  void clockTicksBetweenFactsDoNotChangeScore() {
    DrillReducer reducer = DrillReducer.initial();
    for (FactRecord record : DrillRun.model().records()) {
      // As a view does it that looks while no fact comes.
      assertThat(reducer.advanceTo(record.atMicros() - 1).progress()).isEqualTo(reducer.progress());
      reducer = reducer.next(record);
    }
    assertThat(ScoreCalculator.of(reducer.progress())).isEqualTo(DrillRun.model().score());
  }

  @Test
  void lateTaskEarnsHalfAndZeroAtDoubleTime() {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .cue("diagnose")
            .pause(61_000)
            .diagnosis(MalfunctionKind.LEADER_KILLED, 1)
            .cue("restore")
            .calm(125)
            .end(DrillEnd.TIME_OVER);
    assertThat(stages(run))
        .containsEntry("diagnose", Stage.LATE)
        .containsEntry("restore", Stage.MISSED);
    assertThat(points(run, Kind.TASK, "diagnose")).isEqualTo(10);
    assertThat(points(run, Kind.TASK, "restore")).isZero();
  }

  @Test
  void taskCutShortIsNotDescribedAsTimedOut() {
    DrillRun run = DrillRun.begun().leaderDies().cue("diagnose").end(DrillEnd.TIME_OVER);
    assertThat(run.score().lines())
        .filteredOn(line -> line.subject().equals("diagnose"))
        .map(line -> Messages.of(Language.ENGLISH).format(line.why()))
        .containsExactly("not done; the limit was 60 s");
  }

  @Test
  void machinePauseDoesNotCountAgainstTrainee() {
    DrillRun run = DrillRun.begun().leaderDies().cue("diagnose");
    DrillReducer.DrillProgress before = run.course();

    run.tell(new Fact.ServiceUnavailable(before.time().nowMicros()))
        .tell(new Fact.MachinePaused(61_000))
        .pause(61_000)
        .tell(new Fact.ServiceAvailable(61_000))
        .diagnosis(MalfunctionKind.LEADER_KILLED, 1);

    assertThat(stages(run)).containsEntry("diagnose", Stage.MET);
    assertThat(run.course().time().deadlineMicros())
        .isEqualTo(before.time().deadlineMicros() + 61_000_000);
    assertThat(run.score().times().unservedMicros()).isLessThan(100_000);
  }

  @Test
  void timeoutExcludesOnlyTasksWhoseAlarmNeverCame() {
    DrillRun run = DrillRun.begun().end(DrillEnd.TIME_OVER);
    assertThat(run.score().of()).isEqualTo(60);
  }

  @Test
  void abandonedDrillIsScoredOutOfFullPoints() {
    DrillRun run = DrillRun.begun().end(DrillEnd.GIVEN_UP);
    assertThat(run.score().of()).isEqualTo(run.course().drill().totalPoints()).isEqualTo(70);
  }

  @Test
  void abandonedDrillEarnsNoStandingTasks() {
    assertThat(DrillRun.begun().end(DrillEnd.GIVEN_UP).score().points()).isZero();
    assertThat(DrillRun.begun().end(DrillEnd.TIME_OVER).score().points()).isEqualTo(20);
  }

  @Test
  void diagnosisRequiresKindAndExactNodes() {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .cue("diagnose")
            .diagnosis(MalfunctionKind.DISK_FULL, 1)
            .diagnosis(MalfunctionKind.LEADER_KILLED, 2)
            .diagnosis(MalfunctionKind.LEADER_KILLED, 1, 2);
    assertThat(stages(run)).containsEntry("diagnose", Stage.OPEN);
    run.diagnosis(MalfunctionKind.LEADER_KILLED, 1);
    assertThat(stages(run)).containsEntry("diagnose", Stage.MET);
    assertThat(points(run, Kind.WRONG_DIAGNOSES, "")).isEqualTo(-9);
  }

  @Test
  void diagnosisBeforeFaultDoesNotCount() {
    DrillRun run =
        DrillRun.begun().diagnosis(MalfunctionKind.LEADER_KILLED, 1).leaderDies().cue("diagnose");
    assertThat(stages(run)).containsEntry("diagnose", Stage.OPEN);
  }

  @Test
  void acknowledgementCountsOnlyAfterAlarmIsRaised() {
    DrillRun run = DrillRun.begun().leaderDies().cue("acknowledge").acknowledgeAll();
    assertThat(stages(run)).containsEntry("acknowledge", Stage.OPEN);
    // The margin is gone for a second only now.
    run.pause(1_200).acknowledgeAll();
    assertThat(stages(run)).containsEntry("acknowledge", Stage.MET);
  }

  @Test
  void sustainedConditionIsTimedFromItsStart() {
    DrillRun run = DrillRun.begun().leaderDies().cue("restore").starts(1);
    assertThat(stages(run)).containsEntry("restore", Stage.OPEN);
    run.calm(3);
    TaskState restored = run.course().tasks().get(2);
    assertThat(restored.stage()).isEqualTo(Stage.MET);
    assertThat(restored.durationMicros()).isLessThan(100_000);
  }

  @Test
  void chargesEachHintOnce() {
    DrillRun run =
        DrillRun.model().trainee(new TakeHint("diagnose", 1)); // after its end: counts no more
    assertThat(run.score().points()).isEqualTo(70);
    DrillRun paid =
        DrillRun.begun()
            .leaderDies()
            .cue("diagnose")
            .trainee(new TakeHint("diagnose", 1))
            .trainee(new TakeHint("diagnose", 1))
            .trainee(new TakeHint("diagnose", 2));
    assertThat(points(paid, Kind.HINTS, "diagnose")).isEqualTo(-8);
  }

  @Test
  void penalizesUnneededCommandsButNotInspections() {
    DrillRun run =
        DrillRun.withoutChecklist("start")
            .trainee(new OperatorCommand.StartNode(N1))
            .leaderDies()
            .trainee(new OperatorCommand.StartNode(N1))
            .trainee(new OperatorCommand.StartNode(N3))
            .trainee(new OperatorCommand.CompareReplicas())
            .trainee(new OperatorCommand.ScrubNode(N2));
    String refused = run.give(new OperatorCommand.StopNode(N2), Actor.OPERATOR);
    run.done(refused, new Outcome.Fail(FailReason.WRONG_STATE, Phrase.EMPTY));
    assertThat(run.course().response().actions())
        .extracting(TraineeAction::rating)
        .containsExactly(
            TraineeAction.Rating.UNNECESSARY,
            TraineeAction.Rating.NEEDED,
            TraineeAction.Rating.UNNECESSARY,
            TraineeAction.Rating.LOOKED,
            TraineeAction.Rating.LOOKED,
            TraineeAction.Rating.REFUSED);
    assertThat(points(run, Kind.UNNECESSARY_ACTIONS, "")).isEqualTo(-4);
  }

  @Test
  void attributesQuorumLossByFactCause() {
    DrillRun run = DrillRun.begun().leaderDies();
    String stop = run.give(new OperatorCommand.StopNode(N3), Actor.OPERATOR);
    run.tell(new Fact.NodeStopped(N3), stop);
    run.done(stop, Outcome.Ok.PLAIN);
    assertThat(points(run, Kind.QUORUM_ENDANGERED, "")).isEqualTo(-15);
    // The script took one away as well; that is nobody's fault.
    assertThat(run.course().response().actions()).hasSize(1);
  }

  @Test
  void chargesSafetyLeverOnce() {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .trainee(new NemesisCommand.HealAll("help"))
            .trainee(new NemesisCommand.HealAll("help again"));
    assertThat(points(run, Kind.SAFETY_LEVER, "")).isEqualTo(-10);
  }

  @Test
  void rebuildingIntactReplicaRisksDataAndScoresZero() {
    DrillRun run =
        DrillRun.begun()
            .script(new NemesisCommand.DamageFiles(N3, FileDamage.FLIP_BITS, 0, 1, false))
            .tell(
                new Fact.RepairChanged(
                    N3, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null));
    assertThat(run.course().data().riskMicros()).isNull();
    run.tell(
        new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null));
    assertThat(run.course().data().riskMicros()).isNotNull();
    run.end(DrillEnd.DATA_AT_RISK);
    assertThat(run.score().points()).isZero();
    assertThat(points(run, Kind.DATA_AT_RISK, "")).isEqualTo(-10);
    assertThat(stages(run)).containsEntry("data", Stage.MISSED);
  }

  @Test
  void recoveryRisksDataOnlyIfItLosesWrites() {
    assertThat(DrillRun.begun().tell(recovered(0)).course().data().riskMicros()).isNull();
    assertThat(DrillRun.begun().tell(recovered(3)).course().data().riskMicros()).isNotNull();
  }

  @Test
  void drillThatListsRecoveryNeedsOneIntactCopy() {
    DrillRun run = DrillRun.withoutChecklist("recover-quorum").leaderDies();
    for (NodeId node : List.of(N1, N3)) {
      run.script(new NemesisCommand.DamageFiles(node, FileDamage.FLIP_BITS, 0, 1, true));
    }
    run.trainee(new OperatorCommand.RecoverQuorum(N2)).tell(recovered(3));

    assertThat(run.course().data().riskMicros()).isNull();
    assertThat(run.course().response().actions().getLast().rating())
        .isEqualTo(TraineeAction.Rating.NEEDED);

    run.script(new NemesisCommand.DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, true));

    assertThat(run.course().data().riskMicros()).isNotNull();
  }

  @Test
  void onlyTheExpectedValueOfTheKeyMeetsReadValue() {
    DrillRun run =
        DrillRun.begun("the-migration", BuiltInDrills.load("the-migration").text(), 7).cue("check");

    read(run, "price", "0");
    read(run, "other", "100");
    assertThat(stages(run)).containsEntry("check", Stage.OPEN);

    read(run, "price", "100");
    assertThat(stages(run)).containsEntry("check", Stage.MET);
  }

  private static void read(DrillRun run, String key, String value) {
    run.done(
        run.give(new OperatorCommand.ClientRead(key, null), Actor.OPERATOR),
        new Outcome.Ok(new ReadAnswer(value, 5, null, false).toPhrase()));
  }

  private static Fact recovered(long lostWrites) {
    return new Fact.QuorumRecovered(N2, 40, List.of(N1, N3), lostWrites, "before-recovery-1", null);
  }

  @Test
  void overwritingAPreparedValuePutsDataAtRisk() {
    String preparation =
        "\"preparation\": [{\"atMs\": 0, \"do\": \"client-write\", \"key\": \"ledger\", \"value\":"
            + " \"1000\"}], ";
    DrillRun run =
        DrillRun.begun(
            "the-leader-dies",
            DrillRun.text().replace("\"malfunctions\"", preparation + "\"malfunctions\""),
            7);
    write(run, "greeting", "hello");
    write(run, "ledger", "1000");
    assertThat(run.course().data().riskMicros()).isNull();
    write(run, "ledger", "hello");
    assertThat(run.course().data().riskMicros()).isNotNull();
  }

  private static void write(DrillRun run, String key, String value) {
    run.done(
        run.give(new OperatorCommand.ClientWrite(key, value), Actor.OPERATOR), Outcome.Ok.PLAIN);
  }

  @Test
  void debriefShowsWrongValueUntilItsRepair() {
    DrillRun run =
        DrillRun.begun()
            .script(new LogbookCommand.BeginMalfunction("silent-change", List.of(N3)))
            .script(new NemesisCommand.ChangeState(N3, "k", false, null))
            .fault(3, FaultPhase.INJECTING)
            .fault(3, FaultPhase.COMPLETED)
            .calm(60)
            .tell(
                new Fact.RepairChanged(
                    N3, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null))
            .calm(10)
            .end(DrillEnd.DONE);

    Debrief.Span broken = Debrief.of(run.fold(), run.course()).truth().getFirst();
    assertThat(broken.toMicros() - broken.fromMicros()).isBetween(60_000_000L, 61_000_000L);
  }

  @Test
  void overloadTaskNeedsShortQueueAndServedCriticalRequests() {
    DrillRun run = DrillRun.begun("the-campaign", DrillRun.formerCampaign(), 7).cue("level");
    assertThat(stageAfterTraffic(run, 0, 0)).as("before the overload").isEqualTo(Stage.OPEN);

    run.tell(
        new Fact.FaultChanged(
            "f1", FaultKind.OVERLOAD, List.of(), FaultPhase.INJECTING, null, Phrase.EMPTY));
    assertThat(stageAfterTraffic(run, 250, 0)).as("a full queue").isEqualTo(Stage.OPEN);
    assertThat(stageAfterTraffic(run, 0, 60)).as("read-only").isEqualTo(Stage.OPEN);
    assertThat(stageAfterTraffic(run, 10, 0)).isEqualTo(Stage.MET);
    assertThat(DrillFormatter.times(run.course().drill(), run.score().times()))
        .as("the drill asks for no recovery")
        .noneMatch(line -> line.key() == DrillMsg.TIME_RESTORE);
  }

  @Test
  void overloadDrillsSayThatRefusingWritesIsAnOutage() {
    assertThat(BuiltInDrills.NAMES.stream().map(BuiltInDrills::load).filter(Drill::isAboutOverload))
        .isNotEmpty()
        .allMatch(drill -> drill.text().contains("Refusing all writes counts as an outage."));
  }

  @Test
  void refusingAllWritesUnderOverloadIsUnneededAndAnOutage() {
    DrillRun run =
        DrillRun.begun("the-campaign", DrillRun.formerCampaign(), 7)
            .cue("serve")
            .script(new LogbookCommand.BeginMalfunction("overload", List.of()))
            .trainee(
                new SwitchCommand.ForceSwitch(
                    DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON, "a", "", null, false))
            .tell(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON))
            .tell(
                new Fact.TreatmentsChanged(
                    Degradations.table(ServiceLevel.READ_ONLY), Degradations.health(true, 5), null))
            .pause(11_000)
            .tell(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO))
            .tell(
                new Fact.TreatmentsChanged(
                    Degradations.table(ServiceLevel.NORMAL), Degradations.health(true, 5), null));

    assertThat(Debrief.isBeneficial(run.course().response().actions().getFirst(), run.score()))
        .isFalse();
    assertThat(stages(run)).containsEntry("serve", Stage.MISSED);
    assertThat(run.course().outages().sinceMicros()).isNull();
    assertThat(run.score().times().writesRefusedMicros()).isBetween(11_000_000L, 11_100_000L);
    assertThat(DrillFormatter.times(run.course().drill(), run.score().times()))
        .map(Messages.of(Language.ENGLISH)::format)
        .contains("Outage, including writes that an operator refused: 11.0 s")
        .noneMatch(line -> line.contains("without service"));
  }

  private static @Nullable Stage stageAfterTraffic(DrillRun run, int waiting, int criticalRefused) {
    for (int second = 0; second < 7; second++) {
      run.pause(1_000)
          .tell(
              new Fact.GatewayFigures(
                  1_000,
                  List.of(
                      new ClassFigures(
                          RequestKind.WRITE,
                          RequestPriority.CRITICAL,
                          40,
                          0,
                          0,
                          criticalRefused,
                          0,
                          0,
                          40 + criticalRefused)),
                  List.of(new PriorityFigures(RequestPriority.NORMAL, waiting, 100, 9_000)),
                  Degradations.breaker(BreakerState.CLOSED),
                  0,
                  32,
                  0,
                  10,
                  null,
                  null,
                  null));
    }
    return stages(run).get("level");
  }

  @Test
  void repairedReplicaCountsAsIntact() {
    DrillRun run =
        DrillRun.begun()
            .script(new NemesisCommand.ChangeState(N3, "k", false, null))
            .tell(new Fact.NodeStarting(N3))
            .script(new NemesisCommand.DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, false))
            .tell(
                new Fact.RepairChanged(
                    N2, RepairKind.RECORDS, RepairPhase.COMPLETED, Phrase.EMPTY, null))
            .script(new NemesisCommand.ChangeState(N1, "k", false, null));
    assertThat(run.course().data().copies().lacking()).containsOnlyKeys(N1);
    assertThat(run.course().data().riskMicros()).isNull();
    run.script(new NemesisCommand.ChangeState(N2, "k", false, null));
    assertThat(run.course().data().riskMicros()).isNotNull();
  }

  @Test
  void provokedOutageFailsServiceTaskAtItsLimit() {
    DrillRun run = DrillRun.begun().cue("serve").trainee(new OperatorCommand.RestartNode(N1, 0));
    long since = run.records().getLast().atMicros();
    run.tell(new Fact.ServiceUnavailable(since)).pause(3_000).calm(1);
    assertThat(stages(run)).containsEntry("serve", Stage.OPEN);
    run.calm(3);
    assertThat(stages(run)).containsEntry("serve", Stage.MISSED);
  }

  @Test
  void scoreReportsMissingFacts() {
    DrillRun run = DrillRun.begun().tell(new Fact.FactsDropped(3));
    assertThat(run.score().missing()).isEqualTo(3);
    assertThat(run.fold().afterGap(2).progress().missing()).isEqualTo(5);
  }

  @Test
  void scoreIsNeverNegative() {
    DrillRun run = DrillRun.begun();
    long since = run.records().getLast().atMicros();
    run.tell(new Fact.ServiceUnavailable(since)).calm(8);
    for (int i = 0; i < 9; i++) {
      run.trainee(new OperatorCommand.CompactLog(N2));
    }
    run.trainee(new NemesisCommand.HealAll("help"));
    DrillScore score = run.score();
    assertThat(score.points()).isZero();
    assertThat(score.lines().stream().mapToInt(DrillScore.Line::points).sum()).isZero();
  }

  private static Map<String, Stage> stages(DrillRun run) {
    return run.course().tasks().stream()
        .collect(Collectors.toMap(task -> task.task().id(), TaskState::stage));
  }

  private static int points(DrillRun run, Kind kind, String subject) {
    List<DrillScore.Line> lines =
        run.score().lines().stream()
            .filter(line -> line.kind() == kind && line.subject().equals(subject))
            .toList();
    assertThat(lines).hasSize(1);
    return lines.getFirst().points();
  }

  @Test
  void recoveryBeforeDiagnosisKeepsActualRecoveryTime() {
    DrillScore score =
        DrillRun.begun()
            .pause(6_000)
            .leaderDies()
            .cue("diagnose")
            .calm(10)
            .starts(1)
            .calm(30)
            .diagnosis(MalfunctionKind.LEADER_KILLED, 1)
            .cue("restore")
            .calm(3)
            .end(DrillEnd.DONE)
            .score();

    assertThat(score.times().restoreMicros()).isBetween(10_000_000L, 11_000_000L);
    assertThat(score.lines())
        .filteredOn(line -> line.subject().equals("restore"))
        .singleElement()
        .matches(line -> line.points() == 20 && line.why().key() == DrillMsg.LINE_MET_BEFORE);
  }
}
