package io.lifeboat.console.application.training.drill.play;

import static io.lifeboat.console.application.state.MalfunctionKind.BAD_WRITE;
import static io.lifeboat.console.application.state.MalfunctionKind.DISK_SLOW;
import static io.lifeboat.console.application.state.MalfunctionKind.LINK_CUT;
import static io.lifeboat.console.application.state.MalfunctionKind.LINK_SLOW;
import static io.lifeboat.console.application.state.MalfunctionKind.NODE_FROZEN;
import static io.lifeboat.console.application.state.MalfunctionKind.NODE_KILLED;
import static io.lifeboat.console.application.state.MalfunctionKind.SLOW_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.Diagnosis.Verdict;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TraineeAction;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sensible answers other than the author's, on facts that are made up. */
class FairScoreTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  static List<Drill> shipped() {
    return Stream.concat(
            BuiltInDrills.NAMES.stream().map(BuiltInDrills::load),
            BuiltInIncidents.all().stream().map(Incident::drill))
        .toList();
  }

  private static int[] numbers(String nodes) {
    return nodes == null ? new int[0] : nodes.chars().map(digit -> digit - '0').toArray();
  }

  private static DrillRun broken(DrillRun run, MalfunctionKind kind, int... nodes) {
    return run.script(
        new BeginMalfunction(kind.word(), Arrays.stream(nodes).mapToObj(NodeId::of).toList()));
  }

  private static DrillRun begun(String name) {
    return DrillRun.begun(name, BuiltInDrills.load(name).text(), 7);
  }

  private static String lastVerdict(DrillRun run) {
    return ENGLISH.format(DrillFormatter.verdict(run.course().response().diagnoses().getLast()));
  }

  private static String verdict(DrillRun run) {
    return ENGLISH.format(DrillFormatter.verdict(run.end(DrillEnd.DONE).score()));
  }

  @ParameterizedTest
  @CsvSource({
    "CONNECTIONS_REFUSED, 123, CERTIFICATE_EXPIRY, , RIGHT",
    "DISK_WIPED, 3, FILE_DAMAGE, 3, RIGHT",
    "LEADER_KILLED, 1, NODE_KILLED, 1, RIGHT",
    "SOFTWARE_BUG, 2, SILENT_CHANGE, 2, RIGHT",
    "NODE_ISOLATED, 3, PARTITION, 3, RIGHT",
    "PARTITION, 3, PARTITION, 12, RIGHT",
    "DISK_SLOW, 12, DISK_SLOW, 1, INCOMPLETE",
    "LINK_CUT, 12, LINK_CUT, 1, INCOMPLETE",
    "LINK_LOSSY, 12, LINK_SLOW, 12, NEAR",
    "NODE_FROZEN, 2, NODE_ISOLATED, 2, NEAR",
    "FILE_DAMAGE, 2, DISK_WIPED, 2, NEAR",
    "NODE_FROZEN, 2, NODE_FROZEN, 123, WRONG",
    "NODE_FROZEN, 2, NODE_ISOLATED, 3, WRONG",
    "LINK_CUT, 12, LINK_CUT, 23, WRONG",
    "LINK_CUT, 12, SLOW_CLIENT, , WRONG",
    "OVERLOAD, , DISK_FULL, 1, WRONG",
    "NODE_ISOLATED, 3, NODE_BEHIND, 3, RIGHT",
    "PARTITION, 3, NODE_ISOLATED, 3, RIGHT",
    "PARTITION, 23, NODE_ISOLATED, 3, NEAR",
    "NODE_BEHIND, 3, NODE_ISOLATED, 3, NEAR",
    "NODE_BEHIND, 3, DISK_SLOW, 3, WRONG",
    "SLOW_CLIENT, , LINK_CUT, 12, WRONG",
    "KEY_REPLACED, 2, NODE_ISOLATED, 2, NEAR",
    "DISK_SLOW, 2, NODE_ISOLATED, 2, WRONG",
    "HOST_STARVED, 2, NODE_FROZEN, 2, NEAR",
    "NODE_FROZEN, 2, HOST_STARVED, 2, NEAR",
    "NODE_ISOLATED, 2, LINK_CUT, 12, NEAR",
    "NODE_ISOLATED, 2, LINK_CUT, 13, WRONG",
    "FILE_DAMAGE, 2, NODE_KILLED, 2, NEAR",
    "DISK_SLOW, 2, NODE_KILLED, 2, WRONG",
    "LINK_CUT, 12, LEADER_FLAPPING, , WRONG"
  })
  void judgesByWhatCouldBeSeen(
      MalfunctionKind actual, String at, MalfunctionKind said, String saidAt, Verdict expected) {
    DrillRun run = broken(DrillRun.begun(), actual, numbers(at)).diagnosis(said, numbers(saidAt));

    Diagnosis diagnosis = run.course().response().diagnoses().getFirst();
    assertThat(diagnosis.verdict()).isEqualTo(expected);
    assertThat(diagnosis.objection() == null).isEqualTo(expected == Verdict.RIGHT);
    assertThat(run.course().malfunctions().getFirst().diagnosedMicros() != null)
        .isEqualTo(expected == Verdict.RIGHT);
  }

  @ParameterizedTest
  @CsvSource({"5, RIGHT", "4, NEAR"})
  void lossyLinkMayBeCalledCutWhileItLooksCut(long lostBack, Verdict expected) {
    Map<MessageKind, Long> sent = Map.of(MessageKind.APPEND, 5L);
    List<LinkTraffic> links =
        List.of(
            new LinkTraffic(N2, N3, sent, 5, null, null),
            new LinkTraffic(N3, N2, sent, lostBack, null, null));
    DrillRun run = broken(DrillRun.begun(), MalfunctionKind.LINK_LOSSY, 2, 3);

    run.tell(new Fact.Traffic(1_000, links)).diagnosis(LINK_CUT, 2, 3);

    assertThat(run.course().response().diagnoses().getFirst().verdict()).isEqualTo(expected);
  }

  @Test
  void deadConnectionIsAboutClients() {
    DrillRun run =
        broken(DrillRun.begun(), LINK_CUT, 1)
            .tell(new Fact.LinkCut(NodeId.CLIENT, NodeId.of(1)))
            .diagnosis(SLOW_CLIENT);

    assertThat(lastVerdict(run)).startsWith("✓");
  }

  @Test
  void nodesMayBeNamedTogetherOrOneByOne() {
    DrillRun together = broken(broken(DrillRun.begun(), DISK_SLOW, 1), DISK_SLOW, 2);
    DrillRun oneByOne = broken(DrillRun.begun(), DISK_SLOW, 1, 2);

    together.diagnosis(DISK_SLOW, 1, 2);
    oneByOne.diagnosis(DISK_SLOW, 2).diagnosis(DISK_SLOW, 1);

    for (DrillRun run : List.of(together, oneByOne)) {
      assertThat(run.course().malfunctions()).allMatch(each -> each.diagnosedMicros() != null);
      assertThat(run.score().lines()).noneMatch(line -> line.points() < 0);
    }
  }

  @Test
  void wrongAnswerIsToldEvidenceAndItsPlace() {
    DrillRun run = DrillRun.begun().leaderDies();

    assertThat(lastVerdict(run.diagnosis(NODE_KILLED, 3)))
        .endsWith("But n3’s process is running. Select n3 and open Node.");
    assertThat(lastVerdict(run.diagnosis(NODE_FROZEN, 1))).contains("Almost", "n1 has no process");
    assertThat(lastVerdict(run.diagnosis(LINK_SLOW, 2, 3)))
        .contains("Links would show", "n2 and n3");
  }

  @Test
  void nearMissEarnsHalf() {
    DrillRun run = DrillRun.begun().leaderDies().cue("diagnose").diagnosis(NODE_FROZEN, 1);

    assertThat(run.end(DrillEnd.TIME_OVER).score().lines())
        .extracting(line -> line.kind() + line.subject() + line.points())
        .contains("TASKdiagnose10", "NEAR_MISSES-1");
  }

  @Test
  void undoingOwnMistakeIsNeeded() {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .trainee(new NemesisCommand.KillNode(N3, 0))
            .starts(3)
            .trainee(new OperatorCommand.RebuildNode(NodeId.of(1)))
            .trainee(new OperatorCommand.RestartNode(N2, 0));

    assertThat(run.course().response().actions())
        .extracting(TraineeAction::rating)
        .containsExactly(Rating.UNNECESSARY, Rating.NEEDED, Rating.NEEDED, Rating.UNNECESSARY);
  }

  @ParameterizedTest
  @CsvSource({"8, false, 10", "8, true, 0", "16, false, 0"})
  void stallCostsNothing(int seconds, boolean isProvoked, int points) {
    DrillRun run = DrillRun.begun().cue("serve");
    if (isProvoked) {
      run.trainee(new OperatorCommand.RestartNode(NodeId.of(1), 0));
    }

    run.outage(seconds).end(DrillEnd.DONE);

    assertThat(run.score().lines())
        .filteredOn(line -> line.subject().equals("serve"))
        .extracting(DrillScore.Line::points)
        .containsExactly(points);
  }

  @Test
  void passMarkComesFromFile() {
    String strict = DrillRun.text().replaceFirst("\\{", "{\"passPercent\": 95,");

    assertThat(DrillRun.model().score().passed()).isTrue();
    assertThat(verdict(unasked(DrillRun.begun())))
        .isEqualTo("Not passed: the points reach only 33 %, and the pass mark is 70 %.");
    assertThat(verdict(unasked(DrillRun.begun("strict", strict, 7)))).endsWith("95 %.");
  }

  @Test
  void damagedReplicaIsNotPassed() {
    DrillRun run = DrillRun.begun().script(NemesisCommand.ChangeState.ofPrice(N2, false));

    assertThat(verdict(run)).contains("the data of n2 is wrong");
  }

  @Test
  void removingDeadMemberWithoutReplacingItIsNotPassed() {
    List<Member> left = Stream.of(N2, N3).map(node -> new Member(node, MemberType.VOTER)).toList();
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .trainee(new OperatorCommand.RemoveNode(NodeId.of(1)))
            .tell(new Fact.ConfigurationChanged(N2, 40, 2, left));

    assertThat(verdict(run)).contains("has 2 voters, and needs 3");
  }

  @Test
  void forgottenPromotionIsNamed() {
    List<Member> left =
        List.of(
            new Member(N2, MemberType.VOTER),
            new Member(N3, MemberType.VOTER),
            new Member(NodeId.of(4), MemberType.PROMOTABLE));
    DrillRun run =
        DrillRun.begun().leaderDies().tell(new Fact.ConfigurationChanged(N2, 40, 2, left));

    assertThat(verdict(run)).contains("n4 must still be promoted");
  }

  /** Meets the checklist, but no task is given. */
  private static DrillRun unasked(DrillRun run) {
    return run.leaderDies().diagnosis(NODE_KILLED, 1).starts(1);
  }

  private static DrillRun migrated() {
    DrillRun run = begun("the-migration");
    run.tell(new Fact.BackupWritten(backup("night", 10), 1));
    run.tell(new Fact.BackupWritten(backup("fresh", 20), 1));
    return broken(run, BAD_WRITE)
        .script(new OperatorCommand.ClientWrite("price", "0"))
        .script(new OperatorCommand.ClientWrite("currency", "null"))
        .tell(new Fact.BackupWritten(backup("late", 30), 1));
  }

  private static BackupInfo backup(String name, long index) {
    return new BackupInfo(name, index, 2, 100, "2026-07-01T10:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "fresh, 20, the cause is not named",
    "night, 10, a restore lost writes",
    "late, 30, there are wrong values in currency and price"
  })
  void onlyNewestGoodBackupKeepsData(String name, long index, String reason) {
    assertThat(verdict(migrated().tell(new Fact.BackupRestored(backup(name, index), 40, null))))
        .contains(reason);
  }

  @Test
  void newestGoodBackupMayHaveLowerIndex() {
    DrillRun run = begun("the-migration");
    run.tell(new Fact.BackupWritten(backup("abandoned", 600), 1));
    run.tell(new Fact.BackupWritten(backup("fresh", 20), 1));
    broken(run, BAD_WRITE).script(new OperatorCommand.ClientWrite("price", "0"));

    assertThat(verdict(run.tell(new Fact.BackupRestored(backup("fresh", 20), 40, null))))
        .contains("the cause is not named");
  }

  @Test
  void debriefEndsBadWriteAtItsRestore() {
    DrillRun run = migrated().calm(2).tell(new Fact.BackupRestored(backup("fresh", 20), 40, null));
    long restored = run.course().time().nowMicros();

    run.calm(5).end(DrillEnd.DONE);

    assertThat(Debrief.of(run.fold(), run.course()).truth().getFirst().toMicros())
        .isEqualTo(restored);
  }

  @Test
  void linksShowLossOfLastTenSeconds() {
    DrillRun run = DrillRun.begun();
    run.tell(
        new Fact.Traffic(
            1_000,
            List.of(new LinkTraffic(N2, N3, Map.of(MessageKind.APPEND, 5L), 3, null, null))));
    run.tell(new Fact.Traffic(9_000, List.of()));
    assertThat(run.fold().traineeState().links().recentLossPercent(N2, N3)).isEqualTo(60);

    run.tell(new Fact.Traffic(1_000, List.of()));
    assertThat(run.fold().traineeState().links().recentLossPercent(N2, N3)).isZero();
  }

  @Test
  void responsesThatArriveCountAgainstThoseThatAreLost() {
    DrillRun run =
        DrillRun.begun()
            .tell(
                new Fact.Traffic(
                    1_000,
                    List.of(
                        new LinkTraffic(N2, N3, Map.of(MessageKind.APPEND, 10L), 6, 900L, 900L),
                        new LinkTraffic(N3, N2, Map.of(), 4, null, null))));

    assertThat(run.fold().traineeState().links().recentLossPercent(N3, N2)).isEqualTo(50);
  }

  @Test
  void objectionDoesNotPointAtTraineesOwnMitigation() {
    DrillRun run =
        broken(DrillRun.begun(), LINK_CUT, 2, 3)
            .trainee(new NemesisCommand.KillNode(N3, 0))
            .tell(new Fact.NodeKilled(N3, null));

    assertThat(lastVerdict(run.diagnosis(MalfunctionKind.NODE_ISOLATED, 3)))
        .contains("the trouble began before")
        .doesNotContain("no process");
  }

  @Test
  void correctingOneValueByHandLeavesOther() {
    assertThat(verdict(migrated().trainee(new OperatorCommand.ClientWrite("price", "100"))))
        .endsWith("there are wrong values in currency.");
  }

  @Test
  void tasksThatTimeCutOffStillCount() {
    DrillRun run = DrillRun.begun().leaderDies().cue("acknowledge").cue("diagnose");

    assertThat(run.end(DrillEnd.TIME_OVER).score().of()).isEqualTo(70);
  }

  @Test
  void offersAboutSixChoicesWithTheAnswerAndAnotherFamily() {
    for (Drill drill : shipped()) {
      for (long seed = 1; seed <= 20; seed++) {
        List<MalfunctionKind> actual =
            drill.selectMalfunctions(seed).stream().map(Malfunction::kind).toList();
        List<MalfunctionKind> choices = DiagnosisChoices.of(actual, seed);

        assertThat(choices)
            .as("%s, seed %d", drill.id(), seed)
            .hasSize(6)
            .isEqualTo(DiagnosisChoices.of(actual, seed))
            .containsAll(actual.stream().map(kind -> kind.isDeath() ? NODE_KILLED : kind).toList())
            .anyMatch(kind -> actual.stream().noneMatch(each -> each.family() == kind.family()));
      }
    }
  }

  @Test
  void onlyFirstDrillReachesPassMarkWithoutThinking() {
    for (Drill drill : shipped()) {
      int unthinking =
          drill.tasks().stream()
              .filter(task ->
                  switch (task.standard()) {
                    case Standard.Diagnose _, Standard.QueueShort _ -> false;
                    case Standard.Voters _, Standard.Leader _, Standard.ValuesRight _ -> false;
                    case Standard.Answered _, Standard.KeepValues _ -> false;
                    case Standard.Act act -> act.commands().contains("compare-replicas");
                    default -> true;
                  })
              .mapToInt(DrillTask::points)
              .sum();

      assertThat(unthinking * 100 / drill.totalPoints() >= drill.passPercent())
          .as(drill.id())
          .isEqualTo(drill.id().equals(BuiltInDrills.NAMES.getFirst()));
    }
  }

  @Test
  void refusedConnectionsAreNotDeniedByLinks() {
    DrillRun run = broken(DrillRun.begun(), MalfunctionKind.CERTIFICATE_EXPIRY, 1, 2, 3);

    assertThat(lastVerdict(run.diagnosis(MalfunctionKind.PARTITION, 3)))
        .contains("connections are refused")
        .doesNotContain("Links");
  }

  @Test
  void choicesOnCallDoNotDependOnTheFault() {
    assertThat(DiagnosisChoices.all(List.of(DISK_SLOW)))
        .contains(DISK_SLOW, NODE_KILLED)
        .isEqualTo(DiagnosisChoices.all(List.of(NODE_KILLED)));
  }

  @Test
  void debriefCountsNoRequestsOfHold() {
    DrillRun run =
        DrillRun.begun()
            .pause(1_000)
            .tell(new Fact.ClientOperations(500, 5, 5, 0, 0, 0, 0, 1, 1, 1));
    run.script(new LogbookCommand.Hold(true))
        .pause(1_000)
        .tell(new Fact.ClientOperations(500, 7, 7, 0, 0, 0, 0, 1, 1, 1));
    run.script(new LogbookCommand.Hold(false)).calm(1).end(DrillEnd.FINISHED);

    assertThat(ENGLISH.format(Debrief.of(run.fold(), run.course()).account().getFirst()))
        .endsWith("10 of 10.");
  }

  @ParameterizedTest
  @CsvSource({"fresh, 20, true", "night, 10, false"})
  void needlessRollbackDoesNotCountAsKeepingData(String name, long index, boolean isKept) {
    DrillRun run =
        migrated()
            .tell(new Fact.BackupRestored(backup(name, index), 40, null))
            .end(DrillEnd.FINISHED);

    assertThat(run.course().tasks())
        .filteredOn(task -> task.task().standard() instanceof Standard.KeepData)
        .extracting(TaskState::isCompleted)
        .containsExactly(isKept);
  }
}
