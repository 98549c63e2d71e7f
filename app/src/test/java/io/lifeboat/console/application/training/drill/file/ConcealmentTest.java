package io.lifeboat.console.application.training.drill.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.play.DrillClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConcealmentTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static DrillRun begun(String conceal) {
    return DrillRun.begun(
        "mine",
        DrillRun.text().replace("\"cluster\"", "\"conceal\": \"" + conceal + "\", \"cluster\""),
        7);
  }

  @Test
  void onCallShowsOnlySymptoms() {
    ConsoleState usual = begun("nothing").leaderDies().calm(2).fold().traineeState();
    ConsoleState onCall = begun("cause").leaderDies().calm(2).fold().traineeState();

    assertThat(usual.alarms().active()).anyMatch(line -> line.key().kind() == AlarmKind.NODE_DOWN);
    assertThat(ENGLISH.format(Headline.of(usual).sentence())).contains("n1");
    assertThat(onCall.alarms().active())
        .extracting(line -> line.key().kind())
        .containsExactly(AlarmKind.QUORUM_MARGIN_ZERO);
    assertThat(ENGLISH.format(Headline.of(onCall).sentence())).doesNotContain("n1");
    assertThat(onCall.commands().toString())
        .contains("On call")
        .doesNotContain("leader", "first alarm");
  }

  @Test
  void differenceShowsOnlyAfterTraineeCompares() {
    NodeId odd = NodeId.of(3);
    Fact differ =
        new Fact.ReplicasDiffer(
            9,
            List.of(
                new DigestGroup("a", List.of(NodeId.of(1), NodeId.of(2))),
                new DigestGroup("b", List.of(odd))),
            List.of(odd));
    DrillRun run =
        DrillRun.begun("since-yesterday", BuiltInDrills.load("since-yesterday").text(), 7)
            .tell(differ);
    assertThat(run.fold().actualState().detection().isDamaged(odd)).isTrue();
    assertThat(run.fold().traineeState().detection().isDamaged(odd)).isFalse();

    run.trainee(new OperatorCommand.CompareReplicas()).tell(differ);
    assertThat(run.fold().traineeState().detection().isDamaged(odd)).isTrue();
  }

  @Test
  void verdictMentionsPause() {
    DrillRun run =
        begun("cause")
            .script(new LogbookCommand.Hold(true))
            .pause(4_500)
            .script(new LogbookCommand.Hold(false))
            .end(DrillEnd.GIVEN_UP);
    assertThat(ENGLISH.format(DrillFormatter.verdict(run.score()))).endsWith("paused for 5 s.");
  }

  @Test
  void actionEndsPauseButNotInstructorsHold() {
    Fact action =
        new Fact.CommandRequested(
            new CommandId("c1"), new OperatorCommand.StartNode(NodeId.of(1)), Actor.OPERATOR, null);
    DrillClock clock = new DrillClock(true);
    for (boolean isHeld : List.of(true, false)) {
      clock.hold(isHeld);
      clock.togglePause();
      assertThat(clock.takeRequest()).contains(new LogbookCommand.Hold(true));
      clock.accept(action);
      assertThat(clock.takeRequest()).contains(new LogbookCommand.Hold(isHeld));
    }
    clock.forbidPause();
    clock.togglePause();
    assertThat(clock.isPaused()).isFalse();
  }
}
