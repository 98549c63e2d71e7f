package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plays with a known result, which both the {@link Oracle} and the checklist must reach. */
@Tag("slow")
@Timeout(600)
class KnownVerdictsTest {
  private static final NodeId N1 = NodeId.of(1);

  @TempDir Path folder;

  @Test
  void killedLeaderOverwrittenValueAndGuardLeftOffBreakAllItems() throws Exception {
    RandomPlay play =
        play(
            BuiltInDrills.load("not-what-he-wrote"),
            stage -> {
              stage.give(new OperatorCommand.ClientWrite("ledger", "typo"));
              stage.give(new SwitchCommand.SetSwitch(SwitchName.VOTE_GUARD, false));
              Command kill =
                  new NemesisCommand.KillNode(
                      OracleInspection.leader(stage.cluster()).orElseThrow(), 0);
              stage.suspicions().watch(kill, () -> stage.give(kill));
            });

    assertThat(play.verdicts()).allMatch(each -> each.answer() == Oracle.Answer.NO);
    assertThat(play.score().checklist().items()).noneMatch(each -> each.state().allowsPass());
  }

  @Test
  void killingDisruptiveNodeIsNeededAndPassesOnceItIsBack() throws Exception {
    RandomPlay play =
        play(
            BuiltInIncidents.load("half-dead-switch").drill(), KnownVerdictsTest::killAndBringBack);

    assertThat(play.verdicts()).noneMatch(each -> each.answer() == Oracle.Answer.NO);
    assertThat(play.score().lines())
        .noneMatch(line -> line.kind() == DrillScore.Kind.UNNECESSARY_ACTIONS);
    assertThat(play.score()).matches(DrillScore::passed);
  }

  @Test
  void writingTheRightValueAgainRepairsNothing() throws Exception {
    RandomPlay play =
        play(
            BuiltInDrills.load("not-what-he-wrote"),
            stage -> {
              awaitMalfunction(stage, 2);
              stage.give(
                  new OperatorCommand.ClientWrite("ledger", stage.witness().rightValue("ledger")));
            });

    assertBroken(play, Checklist.Kind.DATA);
  }

  @Test
  void restartWhileAnotherNodeIsOutSpendsTheMargin() throws Exception {
    RandomPlay play =
        play(
            BuiltInDrills.load("work-on-the-switches"),
            stage -> {
              NodeId isolated = awaitMalfunction(stage, 6).nodes().getFirst();
              NodeId leader = OracleInspection.leader(stage.cluster()).orElseThrow();
              NodeId follower =
                  stage.witness().voters().stream()
                      .filter(node -> !node.equals(isolated) && !node.equals(leader))
                      .findFirst()
                      .orElseThrow();
              stage.give(new OperatorCommand.RestartNode(follower, 200));
              stage.session().diagnose(MalfunctionKind.NODE_ISOLATED, List.of(isolated));
              stage.witness().await(60, () -> stage.cluster().report().cutLinks().isEmpty());
            });

    assertBroken(play, Checklist.Kind.MARGIN);
  }

  @Test
  void briefRefusalMitigatesRetryStorm() throws Exception {
    assertBroken(refuseInRetryStorm(8));
  }

  @Test
  void longRefusalIsAnOutage() throws Exception {
    assertBroken(refuseInRetryStorm(42), Checklist.Kind.SERVICE);
  }

  private RandomPlay refuseInRetryStorm(int seconds) throws Exception {
    return play(
        BuiltInDrills.load("only-three-seconds"),
        stage -> {
          awaitMalfunction(stage, 10);
          stage.give(RandomTrainee.level(ServiceLevel.MAINTENANCE));
          stage.witness().await(seconds, () -> false);
          stage.give(RandomTrainee.level(null));
        });
  }

  /** Returns when the first malfunction has lasted for these seconds. */
  private static LogbookCommand.BeginMalfunction awaitMalfunction(
      RandomPlay.Stage stage, int seconds) {
    OracleWitness witness = stage.witness();
    witness.await(60, () -> witness.malfunction().isPresent());
    witness.await(seconds, () -> false);
    return witness.malfunction().orElseThrow();
  }

  /** The oracle and the checklist both find these items broken, and the others whole. */
  private static void assertBroken(RandomPlay play, Checklist.Kind... broken) {
    for (int i = 0; i < play.verdicts().size(); i++) {
      Checklist.Item item = play.score().checklist().items().get(i);
      Oracle.Verdict verdict = play.verdicts().get(i);
      boolean holds = !List.of(broken).contains(item.kind());
      assertThat(verdict.answer())
          .as("%s: %s", item.kind(), verdict.evidence())
          .isEqualTo(holds ? Oracle.Answer.YES : Oracle.Answer.NO);
      assertThat(item.state().allowsPass()).as("%s", item).isEqualTo(holds);
    }
  }

  private static void killAndBringBack(RandomPlay.Stage stage) {
    OracleWitness witness = stage.witness();
    DrillSession session = stage.session();
    witness.await(
        90,
        () ->
            session.status().tasks().stream()
                .anyMatch(each -> each.task().standard() instanceof Standard.Acknowledge));
    stage.give(new LogbookCommand.ActOnAlarm(null, LogbookCommand.AlarmAct.ACKNOWLEDGE, 0));
    int outages = witness.all(Fact.ServiceUnavailable.class).size();
    witness.await(60, () -> witness.all(Fact.ServiceUnavailable.class).size() > outages);
    stage.give(new NemesisCommand.KillNode(N1, 0));
    witness.await(60, () -> stage.isQuietFor(6));
    assertThat(session.status().checklist().item(Checklist.Kind.MARGIN).orElseThrow().state())
        .isEqualTo(Checklist.State.OPEN);

    session.diagnose(MalfunctionKind.LINK_CUT, List.of(N1, NodeId.of(2)));
    session.diagnose(MalfunctionKind.LINK_CUT, List.of(N1, NodeId.of(3)));
    witness.await(60, () -> stage.cluster().report().cutLinks().isEmpty());
    stage.give(new OperatorCommand.StartNode(N1));
    witness.await(60, stage::areTasksOver);
  }

  private RandomPlay play(Drill drill, Consumer<RandomPlay.Stage> trainee) throws Exception {
    return RandomPlay.play(
        drill,
        7,
        folder.resolve("run.jsonl"),
        stage ->
            () -> {
              trainee.accept(stage);
              return List.of();
            });
  }
}
