package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.training.drill.DrillRun;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each condition of a goal keeps its task open by itself. */
class GoalsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final long QUOTA = 1_000_000;

  private static String asking(String goal) {
    return DrillRun.text()
        .replace(
            "\"do\": \"nodes-running\", \"heldMs\": 2000", "\"do\": " + goal.replace("'", "\""));
  }

  private static DrillRun onEtcd(String goal) {
    String text = asking(goal).replace("\"nodes\": 3,", "\"engine\": \"etcd\", \"nodes\": 3,");
    DrillRun run = DrillRun.begunOnEtcdAfter(List.of(idOfN2("2"), size(0, QUOTA)), text);
    IntStream.rangeClosed(1, 3).forEach(node -> run.tell(follows(NodeId.of(node))));
    return run;
  }

  private static Fact idOfN2(String id) {
    return new Fact.MembersSetUp(
        "3.4.23", "data", List.of(new MemberSettings(N2, id, "client", "peer", "n2", List.of())));
  }

  private static Fact size(long bytes, long quota) {
    return new Fact.StoreMeasured(N1, bytes, quota, 0);
  }

  private static Fact follows(NodeId node) {
    return new Fact.NodeLevels(node, 1, N1, 30, 30, 30);
  }

  private static boolean isMet(DrillRun run) {
    return run.pause(3_000).tell(follows(N1)).course().tasks().stream()
        .anyMatch(task -> task.task().id().equals("restore") && task.isCompleted());
  }

  private static void assertWaitsFor(DrillRun run, Fact... cure) {
    assertThat(isMet(run.cue("restore"))).as("before").isFalse();
    List.of(cure).forEach(run::tell);
    assertThat(isMet(run)).as("after %s", List.of(cure)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'has-space'", "'healthy'"})
  void spaceNeedsHalfOfQuotaAndNoAlarm(String goal) {
    assertWaitsFor(onEtcd(goal).tell(size(QUOTA / 2 + 1, QUOTA)), size(QUOTA / 2, QUOTA));
    assertWaitsFor(onEtcd(goal).tell(new Fact.SpaceAlarm(true, 0)), new Fact.SpaceAlarm(false, 0));
  }

  @Test
  void largerQuotaMakesNoClusterHealthy() {
    assertWaitsFor(
        onEtcd("'healthy'").tell(size(QUOTA / 2 + 1, 9 * QUOTA)), size(QUOTA / 2, 9 * QUOTA));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'members', 'nodes': ['n1', 'n2']", "'healthy'"})
  void membersNeedEqualHashesAndLeader(String goal) {
    assertWaitsFor(
        onEtcd(goal)
            .tell(new Fact.ReplicaDigest(N1, 7, "aa"))
            .tell(new Fact.ReplicaDigest(N2, 7, "bb")),
        new Fact.ReplicaDigest(N1, 8, "cc"),
        new Fact.ReplicaDigest(N2, 8, "cc"));
    assertWaitsFor(onEtcd(goal).tell(new Fact.NodeLevels(N2, 1, null, 30, 30, 30)), follows(N2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'members', 'nodes': ['n1', 'n2'], 'newIds': true", "'healthy'"})
  void wipedMemberNeedsNewId(String goal) {
    assertWaitsFor(
        onEtcd(goal).script(new LogbookCommand.BeginMalfunction("disk-wiped", List.of(N2))),
        idOfN2("22"));
  }

  @ParameterizedTest
  @CsvSource({"SNAPSHOT, true, true", "SURVIVOR, true, false", "SNAPSHOT, false, false"})
  void newClusterMustHaveAskedOriginAndFollowFault(
      HistoryOrigin origin, boolean isAfterFault, boolean expected) {
    DrillRun run = onEtcd("'members', 'nodes': ['n1'], 'from': ['snapshot']");
    LogbookCommand fault = new LogbookCommand.BeginMalfunction("bad-write", List.of());
    Fact restart = new Fact.HistoryRestarted(N1, origin);
    if (isAfterFault) {
      run.script(fault).pause(100).tell(restart);
    } else {
      run.tell(restart).pause(100).script(fault);
    }

    assertThat(isMet(run.elects(1, 1).cue("restore"))).isEqualTo(expected);
  }

  @Test
  void replicasAgreeOnlyIfAllWereCompared() {
    DrillRun run = DrillRun.begun("mine", asking("'replicas-agree'"), 7).cue("restore");

    assertThat(isMet(run.tell(new Fact.ReplicasAgree(30, "aa", List.of(N1, N2))))).isFalse();
    assertThat(isMet(run.tell(new Fact.ReplicasAgree(30, "aa", List.of(N1, N2, N3))))).isTrue();
  }

  @Test
  void actNeedsAskedCommandAfterFault() {
    Command compact = new OperatorCommand.CompactLog(N2);
    DrillRun run =
        DrillRun.begun("mine", asking("'act', 'commands': ['compact']"), 7)
            .trainee(compact)
            .pause(100)
            .leaderDies()
            .cue("restore");

    assertThat(isMet(run.starts(1))).isFalse();
    assertThat(isMet(run.trainee(compact))).isTrue();
  }

  @Test
  void mitigationNeedsActionOfTrainee() {
    DrillRun run = DrillRun.begun("mine", asking("'mitigate'"), 7).leaderDies().cue("restore");

    assertThat(isMet(run.calm(3))).isFalse();
    assertThat(isMet(run.starts(1).calm(3))).isTrue();
  }
}
