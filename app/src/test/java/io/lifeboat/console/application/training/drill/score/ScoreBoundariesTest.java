package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The single points, moments and commands on which a score turns. */
class ScoreBoundariesTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private static DrillRun builtIn(String name) {
    return DrillRun.begun(name, BuiltInDrills.load(name).text(), 7);
  }

  private static int points(DrillRun run, DrillScore.Kind kind) {
    return run.score().lines().stream()
        .filter(line -> line.kind() == kind)
        .mapToInt(DrillScore.Line::points)
        .sum();
  }

  private static State state(DrillRun run, Checklist.Kind kind) {
    return run.score().checklist().item(kind).orElseThrow().state();
  }

  @Test
  void reachingPassMarkExactlyPassesUnlessGivenUp() {
    String strict = DrillRun.text().replaceFirst("\\{", "{\"passPercent\": 100,");
    assertThat(DrillRun.begun("strict", strict, 7).solved().end(DrillEnd.DONE).score().passed())
        .isTrue();

    DrillScore givenUp = DrillRun.begun().solved().end(DrillEnd.GIVEN_UP).score();
    assertThat(givenUp.percent()).isGreaterThanOrEqualTo(givenUp.passPercent());
    assertThat(givenUp.passed()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, 2, 0, -2", "2, 2, -6, -2", "2, 4, -6, -3", "4, 1, -9, 0"})
  void missesShareOneLimit(int wrong, int near, int forWrong, int forNear) {
    DrillRun run = DrillRun.begun().leaderDies();
    for (int i = 0; i < wrong + near; i++) {
      run.diagnosis(i < wrong ? MalfunctionKind.DISK_FULL : MalfunctionKind.NODE_FROZEN, 1);
    }

    assertThat(points(run, DrillScore.Kind.WRONG_DIAGNOSES)).isEqualTo(forWrong);
    assertThat(points(run, DrillScore.Kind.NEAR_MISSES)).isEqualTo(forNear);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, MET", "1, 0, LATE", "0, 1, LATE"})
  void limitIncludesItsLastMomentButNoLaterHold(long after, long heldLater, Stage expected) {
    DrillTask task = BuiltInDrills.load("the-leader-dies").tasks().getFirst();
    TaskState open = TaskState.waiting(task).markAssigned(1_000).withPause(0, 3_000);
    long due = 3_000 + task.withinMs() * 1_000;

    TaskState done = open.markMet(due + after, heldLater);
    assertThat(done.stage()).isEqualTo(expected);
    assertThat(done.durationMicros()).isEqualTo(task.withinMs() * 1_000 + after + heldLater);
  }

  @Test
  void buttonThatDoesWorkOfTerminalDisqualifies() {
    String text = BuiltInDrills.load("etcd-dead-member").text();
    Command remove = new OperatorCommand.RemoveNode(N3);
    Text byButton = Text.of(DrillMsg.FAILED_BUTTONS);

    assertThat(DrillRun.begunOnEtcd(text).trainee(remove).score().disqualification())
        .isEqualTo(byButton);
    DrillRun unanswered = DrillRun.begunOnEtcd(text).trainee(new OperatorCommand.StartNode(N3));
    unanswered.give(remove, Actor.OPERATOR);
    assertThat(unanswered.score().disqualification()).isNotEqualTo(byButton);
  }

  @ParameterizedTest
  @CsvSource({"36, MET", "35, OPEN"})
  void serviceNeedsNineOfTenRequests(long servedOf40, State expected) {
    DrillRun run = DrillRun.begun();
    for (int quarter = 0; quarter < 24; quarter++) {
      run.requests(new RequestCounts(40, servedOf40, 0, 0, 40 - servedOf40, 0, 0), Latencies.NONE);
    }

    assertThat(state(run, Checklist.Kind.SERVICE)).isEqualTo(expected);
  }

  @Test
  void serviceNeedsQuorumAndAnswers() {
    DrillRun withoutQuorum = DrillRun.begun().leaderDies().tell(new Fact.NodeKilled(N3, null));
    DrillRun stalled = DrillRun.begun();
    stalled.tell(new Fact.ServiceUnavailable(stalled.records().getLast().atMicros()));

    assertThat(state(withoutQuorum, Checklist.Kind.SERVICE)).isEqualTo(State.OPEN);
    assertThat(state(stalled, Checklist.Kind.SERVICE)).isEqualTo(State.MET);
    assertThat(state(stalled.calm(10), Checklist.Kind.SERVICE)).isEqualTo(State.OPEN);
  }

  @ParameterizedTest
  @CsvSource({"200, MET", "300, FAILED"})
  void killedLeaderIsAnOutageFromQuarterOfSecond(long ms, State expected) {
    DrillRun run = DrillRun.begun();
    String kill = run.give(new NemesisCommand.KillNode(N1, 0), Actor.OPERATOR);
    run.tell(new Fact.NodeKilled(N1, null), kill).pause(ms).elects(2, 2);

    assertThat(state(run, Checklist.Kind.SERVICE)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, FAILED", "false, OPEN"})
  void voterThatNeverRanIsBlamedForLostQuorum(boolean isAdded, State expected) {
    DrillRun run = DrillRun.begun().trainee(new OperatorCommand.AddNode(NodeId.of(4)));
    List<Member> voters =
        IntStream.rangeClosed(1, isAdded ? 4 : 3)
            .mapToObj(node -> new Member(NodeId.of(node), MemberType.VOTER))
            .toList();
    for (NodeId node : List.of(N1, N2, N3)) {
      run.tell(new Fact.ConfigurationChanged(node, 40, 1, voters));
    }
    run.tell(new Fact.NodeKilled(NodeId.of(4), null)).tell(new Fact.NodeKilled(N3, null));
    if (!isAdded) {
      run.tell(new Fact.NodeKilled(N2, null));
    }

    assertThat(state(run.outage(4), Checklist.Kind.SERVICE)).isEqualTo(expected);
  }

  @Test
  void deadlineIsTheDrillsLimitPlusSleep() {
    DrillRun run = DrillRun.begun();
    long limit = run.course().time().begunMicros() + run.course().drill().limits().timeMs() * 1_000;
    assertThat(run.course().time().deadlineMicros()).isEqualTo(limit);

    assertThat(run.tell(new Fact.MachinePaused(5_000)).course().time().deadlineMicros())
        .isEqualTo(limit + 5_000_000);
  }

  @Test
  void instructorsFaultCanBeDiagnosed() {
    DrillRun run = DrillRun.begun();
    run.give(new NemesisCommand.KillNode(N3, 0), Actor.INSTRUCTOR);
    run.tell(new Fact.NodeKilled(N3, null)).diagnosis(MalfunctionKind.NODE_KILLED, 3);

    assertThat(run.course().response().diagnoses()).singleElement().matches(each -> !each.isMiss());
  }

  @Test
  void onlyRepairsOfIntactNodesStakeData() {
    DrillRun run =
        DrillRun.begun()
            .trainee(new OperatorCommand.RestartNode(N2, 0))
            .trainee(new OperatorCommand.RestartNode(N3, 0));

    assertThat(state(run, Checklist.Kind.DATA)).isEqualTo(State.MET);
  }

  static Stream<Arguments> ratings() {
    return Stream.of(
        arguments(new OperatorCommand.StopNode(N3), Rating.UNNECESSARY),
        arguments(new OperatorCommand.RebuildNode(N3), Rating.UNNECESSARY),
        arguments(new OperatorCommand.ReplaceNode(N3, NodeId.of(4)), Rating.UNNECESSARY),
        arguments(new OperatorCommand.RollingRestart(0), Rating.UNNECESSARY),
        arguments(new NemesisCommand.FreezeNode(N3, 0), Rating.UNNECESSARY),
        arguments(new OperatorCommand.RestoreBackup("old", null), Rating.UNNECESSARY),
        arguments(new OperatorCommand.RecoverQuorum(N3), Rating.UNNECESSARY),
        arguments(new OperatorCommand.RebuildNode(N1), Rating.NEEDED),
        arguments(new OperatorCommand.ReplaceNode(N1, NodeId.of(4)), Rating.NEEDED),
        arguments(new NemesisCommand.RevertFault("f9"), Rating.NEEDED));
  }

  @ParameterizedTest
  @MethodSource("ratings")
  void onlyWhatHitsWorkingPartsIsUnnecessary(Command command, Rating expected) {
    assertThat(ratingOf(command, DrillRun.begun())).isEqualTo(expected);
  }

  @Test
  void drillWithoutChecklistAllowsOnlyRepairsOfItsFault() {
    assertThat(ratingOf(new OperatorCommand.RebuildNode(N1), DrillRun.withoutChecklist("compact")))
        .isEqualTo(Rating.NEEDED);
    for (Command other :
        List.of(
            new OperatorCommand.RebuildNode(N3),
            new OperatorCommand.AddNode(NodeId.of(4)),
            new OperatorCommand.TransferLeadership(N1))) {
      assertThat(ratingOf(other, DrillRun.withoutChecklist("compact")))
          .as("%s", other)
          .isEqualTo(Rating.UNNECESSARY);
    }
  }

  @ParameterizedTest
  @CsvSource({"DISK_SLOW, 3, false", "DISK_SLOW, 2, true", "LINK_SLOW, 3, true"})
  void onlyNodeWithFaultyDiskMayStopWhileAnotherIsOut(
      MalfunctionKind kind, int faulty, boolean fails) {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .script(new BeginMalfunction(kind.word(), List.of(NodeId.of(faulty))))
            .trainee(new OperatorCommand.StopNode(N3));

    assertThat(state(run, Checklist.Kind.MARGIN) == State.FAILED).isEqualTo(fails);
  }

  @Test
  void undoingOwnMistakeIsNotChargedAgain() {
    DrillRun run =
        DrillRun.withoutChecklist("compact").trainee(new OperatorCommand.StopNode(N3)).starts(3);

    assertThat(run.course().response().actions())
        .extracting(TraineeAction::rating)
        .containsExactly(Rating.UNNECESSARY, Rating.NEEDED);
  }

  private static Rating ratingOf(Command command, DrillRun run) {
    return run.leaderDies().trainee(command).course().response().actions().getLast().rating();
  }

  @Test
  void traineeSeesDataAsWholeOnlyAfterReadingKeysBack() {
    DrillRun run =
        builtIn("the-migration").tell(new Fact.ReplicasAgree(30, "aa", List.of(N1, N2, N3)));
    for (String key : run.course().drill().preparedKeys()) {
      assertThat(DataCheck.seenBy(run.fold().traineeState(), run.course()).state())
          .isEqualTo(State.NOT_CHECKED);
      run.trainee(new OperatorCommand.ClientRead(key, null));
    }

    assertThat(DataCheck.seenBy(run.fold().traineeState(), run.course()).state())
        .isEqualTo(State.MET);
  }
}
