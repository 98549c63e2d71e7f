package io.lifeboat.console.application.training.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertainFailureTest {
  private static DrillRun struck() {
    return DrillRun.begun().pause(6_000).leaderDies().cue("diagnose");
  }

  @Test
  void failureOnABusyMachineIsNotKnown() {
    DrillReducer reducer = struck().fold();
    Text reason = Text.of(RehearsalMsg.STEP_UNEXPECTED, 1);

    assertThat(new Play.Scored(reducer, reducer.progress(), List.of(), reason, 0).verdict(true))
        .isEqualTo(Verdict.BROKEN);
    assertThat(new Play.Scored(reducer, reducer.progress(), List.of(), reason, 5_000).verdict(true))
        .isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void idlePlayStopsOnlyAfterTheSymptomsWereWatched() {
    assertThat(CertainFailure.ofDoingNothing(DrillRun.begun().calm(40).fold().progress()))
        .isEmpty();
    assertThat(CertainFailure.ofDoingNothing(struck().calm(15).fold().progress())).isEmpty();
    assertThat(CertainFailure.ofDoingNothing(struck().calm(21).fold().progress()))
        .contains(Text.of(ChecklistMsg.NOT_NAMED));
  }

  @Test
  void cureRunsUntilThePassMarkIsOutOfReach() {
    DrillRun run = struck().cue("restore");

    assertThat(CertainFailure.ofCure(run.calm(50).fold().progress(), List.of())).isEmpty();
    assertThat(CertainFailure.ofCure(run.calm(80).fold().progress(), List.of()))
        .contains(Text.of(RehearsalMsg.OUT_OF_REACH, 70));
  }
}
