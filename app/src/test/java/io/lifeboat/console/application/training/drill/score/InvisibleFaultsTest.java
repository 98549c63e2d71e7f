package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import java.util.List;
import org.junit.jupiter.api.Test;

class InvisibleFaultsTest {

  /** n1 leads, and its link to another node is slow. */
  private static DrillRun slowLinkTo(int end) {
    return DrillRun.begun("since-yesterday", BuiltInDrills.load("since-yesterday").text(), 7)
        .script(new BeginMalfunction("link-slow", List.of(NodeId.of(1), NodeId.of(end))))
        .cue("diagnose-link");
  }

  private static DrillRun withBugFound(DrillRun run) {
    return run.script(new BeginMalfunction("software-bug", List.of(NodeId.of(2))))
        .cue("diagnose-bug")
        .diagnosis(MalfunctionKind.SOFTWARE_BUG, 2);
  }

  @Test
  void linkBetweenFollowersIsNotAskedFor() {
    DrillRun run = withBugFound(slowLinkTo(3)).elects(2, 2).calm(6);
    assertThat(run.score().lines()).noneMatch(line -> line.subject().equals("diagnose-link"));
    assertThat(CauseCheck.of(run.course()).state()).isEqualTo(Checklist.State.MET);
    assertThat(InvisibleFaults.leaderNeeded(run.course())).isEmpty();
  }

  @Test
  void linkOfNewLeaderIsStillAskedFor() {
    DrillRun run = withBugFound(slowLinkTo(2)).elects(2, 2).calm(6);
    assertThat(CauseCheck.of(run.course()).state()).isEqualTo(Checklist.State.OPEN);
  }

  @Test
  void onlyFaultIsShownAgainUnlessTraineeHasActed() {
    DrillRun run = slowLinkTo(3).elects(2, 2).calm(6);
    assertThat(run.score().lines()).anyMatch(line -> line.subject().equals("diagnose-link"));
    assertThat(InvisibleFaults.leaderNeeded(run.course())).contains(NodeId.of(1));

    run.trainee(new OperatorCommand.TransferLeadership(NodeId.of(2)));
    assertThat(InvisibleFaults.leaderNeeded(run.course())).isEmpty();
  }
}
