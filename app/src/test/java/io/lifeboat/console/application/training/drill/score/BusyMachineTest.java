package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.WriteNote;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BusyMachineTest {
  private static final Fact BUSY = new Fact.MachineBusy(400, 1_000);

  private static boolean isCompleted(DrillRun run, String task) {
    return run.course().tasks().stream()
        .anyMatch(each -> each.task().id().equals(task) && each.isCompleted());
  }

  private static DrillRun answerIn(DrillRun run, long ms) {
    return run.requests(new RequestCounts(5, 5, 0, 0, 0, 0, 0), new Latencies(Map.of(ms, 5L)));
  }

  /** n2 leads, and the goal is 200 ms. */
  private static DrillRun afterHandover(String kind, String nodes) {
    List<NodeId> faulty =
        Stream.of(nodes.split(" ")).filter(each -> !each.isEmpty()).map(NodeId::named).toList();
    return DrillRun.begunOnEtcd(BuiltInDrills.load("etcd-slow-link").text())
        .script(new BeginMalfunction(kind, faulty))
        .cue("mitigate")
        .handsOver(1, 2, 2);
  }

  @ParameterizedTest
  @CsvSource({
    "link-slow, n1, false, 150, true",
    "link-slow, n1, false, 400, false",
    "link-slow, n1, true, 400, true",
    "link-slow, n1, true, 2500, true",
    "link-slow, n2, true, 2500, false",
    "link-slow, n2, true, 400, false",
    "link-cut, n1 n3, true, 400, true",
    "link-cut, n1 n2, true, 400, false",
    "disk-slow, n1 n3, true, 400, false",
    "overload, '', true, 400, false"
  })
  void slowAnswersAreExcusedOnlyIfNoFaultExplainsThem(
      String kind, String nodes, boolean isBusy, long ms, boolean isMitigated) {
    DrillRun run = afterHandover(kind, nodes);
    for (int i = 0; i < 40; i++) {
      answerIn(isBusy && i % 4 == 0 ? run.tell(BUSY) : run, ms);
    }

    assertThat(isCompleted(run, "mitigate")).isEqualTo(isMitigated);
  }

  @Test
  void failedRequestsMeetNoGoalForLatency() {
    DrillRun run = afterHandover("link-slow", "n1");
    for (int i = 0; i < 40; i++) {
      run.tell(BUSY)
          .requests(new RequestCounts(5, 3, 0, 0, 2, 0, 0), new Latencies(Map.of(400L, 3L)));
    }

    assertThat(isCompleted(run, "mitigate")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, false, 0", "true, true, 20", "false, false, 20"})
  void electionOnBusyMachineEarnsNoMitigation(boolean isBusy, boolean isHandover, int points) {
    DrillRun run =
        DrillRun.begunOnEtcd(BuiltInDrills.load("etcd-one-way-link").text())
            .script(new BeginMalfunction("link-cut", List.of(NodeId.of(1), NodeId.of(3))))
            .cue("mitigate");
    (isBusy ? run.tell(BUSY) : run).pause(100);
    (isHandover ? run.handsOver(1, 2, 2) : run.elects(2, 2)).pause(100);
    for (int i = 0; i < 40; i++) {
      answerIn(run, 5);
    }
    assertThat(isCompleted(run, "mitigate")).isTrue();

    DrillScore.Line line = run.end(DrillEnd.GIVEN_UP).score().lines().getFirst();
    assertThat(List.of(line.points(), line.of())).containsOnly(points);
  }

  @ParameterizedTest
  @CsvSource({"true, 0, true", "false, 0, false", "true, 31, false"})
  void shortStallsAreExcusedOnlyWhileMachineIsBusy(
      boolean wasBusy, int secondsAgo, boolean isMitigated) {
    DrillRun run = afterHandover("link-slow", "n1");
    (wasBusy ? run.tell(BUSY) : run).calm(secondsAgo);
    for (int i = 0; i < 32; i++) {
      run.tell(new Fact.ServiceUnavailable(run.records().getLast().atMicros()));
      answerIn(run, 150).tell(new Fact.ServiceAvailable(250));
    }

    assertThat(isCompleted(run, "mitigate")).isEqualTo(isMitigated);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, true, 0, true",
    "n1, false, 0, false",
    "n1, true, 2, false",
    "n2, true, 0, false"
  })
  void waitingRequestsAreExcusedButFailedOnesAreNot(
      String faulty, boolean isBusy, int failed, boolean isServed) {
    DrillRun run = afterHandover("link-slow", faulty);
    for (int i = 0; i < 20; i++) {
      (isBusy ? run.tell(BUSY) : run)
          .requests(new RequestCounts(5, 3, 0, 0, failed, 0, 0), new Latencies(Map.of(400L, 3L)));
    }

    assertThat(ServiceCheck.findObstacle(run.course(), run.fold().actualState()).isEmpty())
        .isEqualTo(isServed);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, true",
    "false, 0, false",
    "true, 1500, true",
    "false, 1500, false",
    "true, 3500, false"
  })
  void shortStallOnBusyMachineHoldsUpNoRecovery(boolean isBusy, int stallMs, boolean isServed) {
    DrillRun run = answerIn(afterHandover("link-slow", "n1"), 150);
    (isBusy ? run.tell(BUSY) : run)
        .tell(new Fact.ServiceUnavailable(run.records().getLast().atMicros()))
        .pause(stallMs)
        .script(new WriteNote("now", false));
    Standard.Timed margin = new Standard.Margin(0, 0);

    assertThat(
            new TaskConditions(run.fold().actualState(), run.course())
                .findMissing(margin)
                .isEmpty())
        .isEqualTo(isServed);
  }

  @ParameterizedTest
  @CsvSource({"true, true, true", "false, true, false", "true, false, false"})
  void earlyAlarmCountsIfAcknowledgedAfterFaultOnBusyMachine(
      boolean isBusy, boolean isAfterFault, boolean counts) {
    DrillRun run = DrillRun.begun();
    (isBusy ? run.tell(BUSY) : run).tell(new Fact.NodeKilled(NodeId.of(3), null)).pause(3_000);
    BeginMalfunction fault = new BeginMalfunction("disk-slow", List.of(NodeId.of(1)));
    if (isAfterFault) {
      run.script(fault).acknowledgeAll();
    } else {
      run.acknowledgeAll().pause(100).script(fault);
    }
    run.cue("acknowledge");

    assertThat(run.course().response().acknowledged()).isNotEmpty();
    assertThat(isCompleted(run, "acknowledge")).isEqualTo(counts);
    assertThat(run.score().times().acknowledgeMicros() != null).isEqualTo(counts);
  }

  private static Text note(DrillRun run) {
    return Outstanding.seenBy(run.fold().traineeState(), run.course(), false).busyMachine();
  }

  @Test
  void traineeLearnsOfItDuringDrillAndInDebrief() {
    DrillRun run = answerIn(DrillRun.begun().calm(1), 5);
    assertThat(note(run)).isNull();
    assertThat(note(run.tell(BUSY).calm(1).tell(BUSY))).isNotNull();
    assertThat(note(run.calm(31))).isNull();

    Text last = Debrief.of(run.fold(), run.course()).account().getLast();
    assertThat(Messages.strict(Language.ENGLISH).format(last)).contains("busy for 2 s");
    assertThat(Messages.strict(Language.CHINESE).format(last)).contains("2 秒");
  }
}
