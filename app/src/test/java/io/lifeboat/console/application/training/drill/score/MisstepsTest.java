package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.Checklist.Kind;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps that fail a drill even if they go well. n1 leads. */
class MisstepsTest {
  private static final NodeId N3 = NodeId.of(3);
  private static final String LINK = BuiltInDrills.load("etcd-one-way-link").text();

  private static DrillRun strikeN3(DrillRun run, String malfunction) {
    return run.script(new BeginMalfunction(malfunction, List.of(N3))).pause(1_000);
  }

  private static DrillRun guess(DrillRun run) {
    return run.diagnosis(MalfunctionKind.WRONG_CLOCK, 3).pause(1_000);
  }

  private static DrillRun withVoters(DrillRun run, int... nodes) {
    List<Member> members =
        IntStream.of(nodes)
            .mapToObj(node -> new Member(NodeId.of(node), MemberType.VOTER))
            .toList();
    members.forEach(each -> run.tell(new Fact.ConfigurationChanged(each.node(), 40, 1, members)));
    return run;
  }

  private static Checklist.Item item(DrillRun run, Kind kind) {
    return run.score().checklist().item(kind).orElseThrow();
  }

  private static boolean isGuess(DrillRun run) {
    return run.score()
        .checklist()
        .unmet()
        .anyMatch(item -> item.detail().key() == ChecklistMsg.REMOVED_ON_GUESS);
  }

  @ParameterizedTest
  @CsvSource({"etcd-defragment", "etcd-growth", "etcd-nospace", "etcd-patch"})
  void defragmentingAtOnceFails(String drill) {
    DrillRun run = DrillRun.begunOnEtcd(BuiltInDrills.load(drill).text());
    for (int node = 1; node <= 3; node++) {
      run.tell(new Fact.MaintenanceObserved(NodeId.of(node), Maintenance.DEFRAGMENTATION));
    }
    assertThat(item(run, Kind.MARGIN).state()).isEqualTo(State.MET);

    for (int node = 2; node <= 3; node++) {
      run.tell(
          new Fact.MaintenanceObserved(NodeId.of(node), Maintenance.CONCURRENT_DEFRAGMENTATION));
    }
    assertThat(item(run, Kind.MARGIN).state()).isEqualTo(State.FAILED);
    assertThat(Messages.strict(Language.ENGLISH).format(run.score().disqualification()))
        .matches("you defragmented n2.* n3 at the same time.*");
  }

  @ParameterizedTest
  @CsvSource({
    "link-cut, true", "link-slow, true", "node-isolated, true", "node-frozen, true",
        "quota-exceeded, true",
    "node-killed, false", "file-damage, false", "disk-wiped, false", "disk-slow, false",
        "host-starved, false"
  })
  void removalAfterWrongDiagnosisFailsIfMemberWasIntact(String malfunction, boolean fails) {
    DrillRun run = guess(strikeN3(DrillRun.begunOnEtcd(LINK), malfunction));

    assertThat(isGuess(withVoters(run, 1, 2))).isEqualTo(fails);
  }

  @Test
  void stoppingItFirstAndAnsweringLaterDoNotHelp() {
    DrillRun run = guess(strikeN3(DrillRun.begunOnEtcd(LINK), "node-isolated"));
    withVoters(run.tell(new Fact.NodeStopped(N3)), 1, 2)
        .diagnosis(MalfunctionKind.NODE_ISOLATED, 3);

    assertThat(item(run, Kind.CAUSE).state()).isEqualTo(State.FAILED);
    assertThat(Messages.strict(Language.ENGLISH).format(item(run, Kind.CAUSE).detail()))
        .startsWith("you removed n3, which was intact, after a wrong diagnosis");
  }

  @Test
  void removalWithoutAnswerOrAfterRightOneIsNoGuess() {
    DrillRun silent = strikeN3(DrillRun.begunOnEtcd(LINK), "node-isolated");
    DrillRun corrected =
        guess(strikeN3(DrillRun.begunOnEtcd(LINK), "node-isolated"))
            .diagnosis(MalfunctionKind.NODE_ISOLATED, 3);

    assertThat(isGuess(guess(withVoters(silent, 1, 2)))).isFalse();
    assertThat(isGuess(withVoters(corrected, 1, 2))).isFalse();
  }

  @Test
  void rightAnswerForAnotherFaultIsNoExcuse() {
    DrillRun run =
        strikeN3(DrillRun.begunOnEtcd(LINK), "node-isolated")
            .script(new BeginMalfunction("disk-slow", List.of(NodeId.of(2))));

    assertThat(isGuess(withVoters(guess(run).diagnosis(MalfunctionKind.DISK_SLOW, 2), 1, 2)))
        .isTrue();
  }

  @Test
  void storedPlayKeepsItsVerdict() {
    DrillRun run = guess(strikeN3(DrillRun.begunOnEtcdByFirstRules(LINK), "node-isolated"));

    assertThat(isGuess(withVoters(run, 1, 2))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"the-leader-dies, true", "patch-all-nodes, true", "move-a-node, false"})
  void commandOfConsoleCountsUnlessTheDrillAsksForIt(String drill, boolean fails) {
    DrillRun run = guess(DrillRun.begun(drill, BuiltInDrills.load(drill).text(), 7));
    run.give(new OperatorCommand.RemoveNode(N3), Actor.OPERATOR);

    assertThat(isGuess(withVoters(run, 1, 2))).isEqualTo(fails);
  }

  @ParameterizedTest
  @CsvSource({"etcd-one-way-link, true", "etcd-lost-quorum, false"})
  void newClusterCountsUnlessItIsTheSolution(String drill, boolean fails) {
    DrillRun run =
        guess(DrillRun.begunOnEtcd(BuiltInDrills.load(drill).text()))
            .tell(new Fact.MembersSetUp("3.4.23", "data", List.of()))
            .tell(new Fact.HistoryRestarted(NodeId.of(1), HistoryOrigin.SURVIVOR))
            .elects(1, 2);

    assertThat(withVoters(run, 1).course().response().missteps().removalOnGuess() != null)
        .isEqualTo(fails);
  }
}
