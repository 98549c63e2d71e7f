package io.lifeboat.console.application.training.drill.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import java.util.List;
import org.junit.jupiter.api.Test;

class DebriefTest {
  private static final NodeId N3 = NodeId.of(3);

  private static DrillRun broken(String kind, NodeId... nodes) {
    return DrillRun.begun().script(new LogbookCommand.BeginMalfunction(kind, List.of(nodes)));
  }

  private static Debrief finish(DrillRun run) {
    run.calm(5).end(LogbookCommand.DrillEnd.FINISHED);
    return Debrief.of(run.fold(), run.course());
  }

  private static long barSeconds(DrillRun run) {
    Debrief.Span bar = finish(run).truth().getFirst();
    return Math.round((bar.toMicros() - bar.fromMicros()) / 1e6);
  }

  @Test
  void stopEndsWhenNodeRunsAgain() {
    assertThat(
            barSeconds(broken("node-stopped", N3).tell(new Fact.NodeStopped(N3)).calm(2).starts(3)))
        .isEqualTo(2);
    assertThat(barSeconds(broken("node-stopped", N3).tell(new Fact.NodeStopped(N3)).calm(2)))
        .isEqualTo(7);
  }

  @Test
  void faultEndsWithRemovalOfItsNode() {
    DrillRun run = broken("link-cut", NodeId.of(2), N3).fault(3, FaultPhase.INJECTING).calm(2);

    assertThat(barSeconds(run.tell(new Fact.NodeRemoved(N3)))).isEqualTo(2);
  }

  @Test
  void laterMalfunctionDoesNotExtendBar() {
    DrillRun run =
        broken("leader-flapping")
            .fault(3, FaultPhase.INJECTING)
            .calm(2)
            .fault(3, FaultPhase.COMPLETED);

    assertThat(barSeconds(run.calm(1).leaderDies())).isEqualTo(2);
  }

  @Test
  void unmetItemComesFirstAndIsNoRecovery() {
    Debrief debrief =
        finish(
            DrillRun.begun()
                .leaderDies()
                .cue("restore")
                .starts(1)
                .calm(3)
                .tell(new Fact.NodeKilled(N3)));

    assertThat(Messages.strict(Language.ENGLISH).format(Lesson.of(debrief).getFirst().heading()))
        .isEqualTo("Not met: The cluster can lose one node");
    assertThat(debrief.score().times().restoreMicros()).isNull();
  }
}
