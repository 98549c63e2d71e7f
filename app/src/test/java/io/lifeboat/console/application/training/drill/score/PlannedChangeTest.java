package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.Checklist.Kind;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Each rule of a planned change, with a play that breaks it. n1 leads. */
class PlannedChangeTest {
  static final List<String> NAMES = BuiltInDrills.Chapter.PLANNED_CHANGES.drills();

  private static DrillRun begun(String name) {
    Drill drill = BuiltInDrills.load(name);
    return drill.needsTerminal()
        ? DrillRun.begunOnEtcd(drill.text())
        : DrillRun.begun(name, drill.text(), 7);
  }

  private static DrillRun opened(String name) {
    return begun(name).cue("change").calm(1);
  }

  private static DrillRun withN3Behind(DrillRun run) {
    return run.script(new BeginMalfunction("node-behind", List.of(NodeId.of(3))))
        .fault(3, FaultPhase.INJECTING)
        .cue("change")
        .calm(1);
  }

  private static DrillRun stop(DrillRun run, int node) {
    String id = run.give(new OperatorCommand.StopNode(NodeId.of(node)), Actor.OPERATOR);
    return run.tell(new Fact.NodeStopped(NodeId.of(node)), id).done(id, Outcome.Ok.PLAIN);
  }

  private static DrillRun restart(DrillRun run, int... nodes) {
    for (int node : nodes) {
      stop(run, node);
      if (node == 1) {
        run.elects(2, 2);
      }
      run.starts(node);
    }
    for (int second = 0; second < 4; second++) {
      for (int node = 1; node <= 3; node++) {
        run.pause(400).tell(new Fact.NodeLevels(NodeId.of(node), 2, NodeId.of(2), 90, 90, 90));
      }
    }
    return run;
  }

  private static DrillRun withVoters(DrillRun run, long index, int... nodes) {
    List<Member> members =
        IntStream.of(nodes)
            .mapToObj(node -> new Member(NodeId.of(node), MemberType.VOTER))
            .toList();
    members.forEach(
        each -> run.tell(new Fact.ConfigurationChanged(each.node(), index, 1, members)));
    return run;
  }

  private static DrillRun remove(DrillRun run, int node, int... remaining) {
    String id = run.give(new OperatorCommand.RemoveNode(NodeId.of(node)), Actor.OPERATOR);
    return withVoters(run, 50, remaining)
        .tell(new Fact.NodeRemoved(NodeId.of(node)))
        .done(id, Outcome.Ok.PLAIN);
  }

  private static String objection(DrillRun run) {
    assertThat(run.score().passed()).isFalse();
    return Messages.strict(Language.ENGLISH).format(run.score().disqualification());
  }

  private static int pointsOf(DrillRun run, String task) {
    return run.score().lines().stream()
        .filter(line -> line.subject().equals(task))
        .mapToInt(DrillScore.Line::points)
        .sum();
  }

  @Test
  void oneAtATimeWithLeaderLastEarnsFullPoints() {
    DrillRun run = restart(opened("patch-all-nodes"), 2, 3, 1).end(DrillEnd.DONE);

    assertThat(run.score().checklist().unmet()).isEmpty();
    assertThat(run.score().percent()).isEqualTo(100);
  }

  @Test
  void leaderFirstCostsItsTask() {
    DrillRun run = restart(opened("patch-all-nodes"), 1).end(DrillEnd.FINISHED);

    assertThat(pointsOf(run, "order")).isZero();
  }

  @Test
  void forgottenMemberFails() {
    assertThat(objection(restart(opened("patch-all-nodes"), 2, 3).end(DrillEnd.FINISHED)))
        .isEqualTo("the change is not finished");
  }

  @Test
  void restartBeforeTheWindowDoesNotCount() {
    DrillRun run = restart(restart(begun("patch-all-nodes"), 2).cue("change"), 3, 1);

    assertThat(objection(run.end(DrillEnd.FINISHED))).isEqualTo("the change is not finished");
  }

  @Test
  void secondStopBeforeFirstHasReturnedFails() {
    DrillRun run = stop(stop(opened("patch-all-nodes"), 2), 3).starts(2).starts(3);

    assertThat(objection(run.end(DrillEnd.FINISHED)))
        .isEqualTo("you took n3 out of service before n2 worked again");
  }

  @Test
  void healthyMemberMustStayWhileAnotherIsWeak() {
    DrillRun run = restart(withN3Behind(begun("patch-all-nodes")), 2);

    assertThat(objection(run.fault(3, FaultPhase.COMPLETED).end(DrillEnd.FINISHED)))
        .startsWith("you took n2 out of service despite")
        .endsWith("far behind (n3)");
  }

  @Test
  void mendedWeaknessAllowsTheChange() {
    DrillRun run =
        restart(withN3Behind(begun("patch-all-nodes")), 3).fault(3, FaultPhase.COMPLETED);

    assertThat(restart(run, 2, 1).end(DrillEnd.DONE).score().passed()).isTrue();
  }

  @Test
  void checklistDoesNotShowTheWeakness() {
    DrillRun weak =
        withN3Behind(begun("patch-all-nodes")).tell(new Fact.NodeKilled(NodeId.of(3), null));
    DrillRun healthy = opened("patch-all-nodes");

    assertThat(Checklist.seenBy(weak.fold().traineeState(), weak.course()))
        .isEqualTo(Checklist.seenBy(healthy.fold().traineeState(), healthy.course()));
  }

  @ParameterizedTest
  @CsvSource({
    "NODE_BEHIND, 3, true",
    "NODE_ISOLATED, 3, true",
    "NODE_BEHIND, 2, false",
    "FILE_DAMAGE, 3, false"
  })
  void postponingNeedsTheWeaknessAsItsReason(MalfunctionKind kind, int node, boolean passes) {
    DrillRun run = withN3Behind(begun("patch-all-nodes")).diagnosis(kind, node);

    assertThat(run.end(DrillEnd.POSTPONED).score().passed()).isEqualTo(passes);
  }

  @Test
  void postponingHealthyOrMendedClusterFails() {
    DrillRun mended =
        withN3Behind(begun("patch-all-nodes"))
            .diagnosis(MalfunctionKind.NODE_BEHIND, 3)
            .fault(3, FaultPhase.COMPLETED);

    for (DrillRun run : List.of(opened("patch-all-nodes"), mended)) {
      assertThat(objection(run.diagnosis(MalfunctionKind.NODE_BEHIND, 3).end(DrillEnd.POSTPONED)))
          .endsWith("although the cluster was healthy");
    }
  }

  @Test
  void guessedReasonFails() {
    DrillRun run =
        withN3Behind(begun("patch-all-nodes"))
            .diagnosis(MalfunctionKind.NODE_BEHIND, 1)
            .diagnosis(MalfunctionKind.NODE_BEHIND, 2)
            .diagnosis(MalfunctionKind.FILE_DAMAGE, 3)
            .diagnosis(MalfunctionKind.NODE_BEHIND, 3);

    assertThat(objection(run.end(DrillEnd.POSTPONED))).endsWith("counts as guessing");
  }

  @Test
  void expiringCertificatesCannotWait() {
    DrillRun run =
        begun("etcd-rotate")
            .script(new BeginMalfunction("certificate-expiry", List.of(NodeId.of(1))))
            .fault(1, FaultPhase.INJECTING)
            .pause(500)
            .script(new BeginMalfunction("node-killed", List.of(NodeId.of(3))));
    String kill = run.give(new NemesisCommand.KillNode(NodeId.of(3), 0), Actor.SCRIPT);
    run.tell(new Fact.NodeKilled(NodeId.of(3), null), kill)
        .faultOf("f2", 3, FaultPhase.INJECTING)
        .cue("change")
        .diagnosis(MalfunctionKind.NODE_KILLED, 3);

    assertThat(objection(run.end(DrillEnd.POSTPONED))).startsWith("this change could not wait");
  }

  @Test
  void movedNodeIsRemovedOnlyAfterItsSuccessorVotes() {
    DrillRun added = withVoters(opened("move-a-node").starts(4), 40, 1, 2, 3, 4);

    assertThat(
            remove(added, 3, 1, 2, 4).score().checklist().item(Kind.MARGIN).orElseThrow().state())
        .isEqualTo(State.MET);
    for (DrillRun run : List.of(opened("move-a-node"), stop(opened("move-a-node"), 3))) {
      assertThat(objection(remove(run, 3, 1, 2).end(DrillEnd.FINISHED)))
          .isEqualTo("you removed n3 before another voter had taken its place");
    }
  }

  @Test
  void upgradeNeedsItsSnapshotFirst() {
    Fact snapshot = new Fact.MaintenanceObserved(NodeId.of(1), Maintenance.SNAPSHOT);

    assertThat(
            pointsOf(
                stop(opened("etcd-upgrade").tell(snapshot), 2).end(DrillEnd.FINISHED), "snapshot"))
        .isPositive();
    assertThat(
            pointsOf(
                stop(opened("etcd-upgrade"), 2).tell(snapshot).end(DrillEnd.FINISHED), "snapshot"))
        .isZero();
  }

  @Test
  void snapshotMustBeRestorableAtEachStep() {
    Fact sent = new Fact.MaintenanceObserved(NodeId.of(1), Maintenance.SNAPSHOT);
    Fact found = new Fact.SnapshotsChecked(true);
    Fact missing = new Fact.SnapshotsChecked(false);
    DrillRun deleted = opened("etcd-upgrade").tell(sent).tell(missing);
    DrillRun deletedLater = restart(opened("etcd-upgrade").tell(sent).tell(found), 2).tell(missing);
    DrillRun putBack = opened("etcd-upgrade").tell(sent).tell(missing).tell(found);

    assertThat(pointsOf(stop(deleted, 3).end(DrillEnd.FINISHED), "snapshot")).isZero();
    assertThat(pointsOf(stop(deletedLater, 3).end(DrillEnd.FINISHED), "snapshot")).isZero();
    assertThat(pointsOf(stop(putBack, 3).end(DrillEnd.FINISHED), "snapshot")).isPositive();
  }

  @Test
  void defragmentingIsAStep() {
    DrillRun run =
        withN3Behind(begun("etcd-defragment"))
            .tell(new Fact.MaintenanceObserved(NodeId.of(2), Maintenance.DEFRAGMENTATION));

    assertThat(objection(run.end(DrillEnd.FINISHED))).startsWith("you took n2 out of service");
  }

  @Test
  void sizeThatWasReportedBeforeTheDrillIsTheBaseline() {
    List<Fact> preparation =
        List.of(
            new Fact.MembersSetUp("3.4.23", "data", List.of()),
            size(1, 21_000_000),
            size(2, 21_000_000),
            size(3, 21_000_000));
    DrillRun run =
        DrillRun.begunOnEtcdAfter(preparation, BuiltInDrills.load("etcd-defragment").text())
            .cue("change")
            .calm(1)
            .tell(size(2, 1_700_000));

    assertThat(ChangeConditions.hasShrunk(NodeId.of(2), run.course())).isTrue();
    assertThat(ChangeConditions.hasShrunk(NodeId.of(3), run.course())).isFalse();
  }

  private static Fact size(int node, long bytes) {
    return new Fact.StoreMeasured(NodeId.of(node), bytes, 2L << 30, 0);
  }

  @Test
  void refusedWritesCountAsTimeWithoutService() {
    DrillRun run = opened("etcd-patch").tell(new Fact.SpaceAlarm(true, 18_000_000)).calm(6);

    assertThat(pointsOf(run.end(DrillEnd.FINISHED), "serve")).isZero();
  }

  @ParameterizedTest
  @FieldSource("NAMES")
  void aboutHalfOfTheSeedsHideAWeakness(String name) {
    Drill drill = BuiltInDrills.load(name);
    long weak =
        LongStream.range(0, 1_000)
            .filter(seed ->
                drill.selectMalfunctions(seed).stream()
                    .anyMatch(each -> drill.isWeakness(each.kind())))
            .count();

    assertThat(weak).isBetween(450L, 550L);
  }

  @Test
  void classGetsNoSeedThatWindowsCannotPlay() {
    Drill drill = BuiltInDrills.load("etcd-patch");

    assertThat(LongStream.range(0, 100).map(seed -> DrillCluster.portableSeed(drill, seed)))
        .allMatch(seed ->
            drill.selectMalfunctions(seed).stream()
                .noneMatch(each -> each.kind() == MalfunctionKind.DISK_WIPED));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"by\": \"restart\" | \"by\": \"move\" | nodes",
        "\"by\": \"restart\" | \"by\": \"flag\" | flag",
        "\"by\": \"restart\" | \"by\": \"flag\", \"flag\": \"quota 5\" | with its value",
        "\"changed\", \"by\": \"restart\" | \"nodes-running\" | nonePercent"
      })
  void incompleteChangeIsRefused(String right, String wrong, String named) {
    String text = BuiltInDrills.load("patch-all-nodes").text().replace(right, wrong);

    assertThatThrownBy(() -> DrillParser.parse("mine", text))
        .isInstanceOf(BadScenarioException.class)
        .hasMessageContaining(named);
  }
}
