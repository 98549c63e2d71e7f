package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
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
class OraclePlayedTest {
  private static final NodeId N1 = NodeId.of(1);

  @TempDir Path folder;

  @Test
  void killedLeaderAndOverwrittenValueBreakAllItems() throws Exception {
    RandomPlay play =
        play(
            BuiltInDrills.load("not-what-he-wrote"),
            stage -> {
              stage.give(new OperatorCommand.ClientWrite("ledger", "typo"));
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
        play(BuiltInIncidents.load("half-dead-switch").drill(), OraclePlayedTest::killAndBringBack);

    assertThat(play.verdicts()).noneMatch(each -> each.answer() == Oracle.Answer.NO);
    assertThat(play.score().lines())
        .noneMatch(line -> line.kind() == DrillScore.Kind.UNNECESSARY_ACTIONS);
    assertThat(play.score()).matches(DrillScore::passed);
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
