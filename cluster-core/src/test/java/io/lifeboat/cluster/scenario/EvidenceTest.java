package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvidenceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | 0 | 0 | The only acknowledged write was kept.
          2 | 1 | 0 | Both acknowledged writes were kept. 1 other write got no answer.
          1 | 0 | 1 | The check leaves out 1 write from before the restore.
          9 | 0 | 4 | All 5 acknowledged writes since the last restore were kept. The check leaves out 4 writes from before the restore.
          """)
  void keptWritesHaveSingularsAndNoZeros(long all, long notKnown, long restored, String expected) {
    assertThat(
            WriteEvidence.ofSuccess(new WriteAudit(all, notKnown, 0, 0, 0, restored, 0, List.of())))
        .isEqualTo(expected);
  }

  @Test
  void findingsNameOnlyWhatWasFound() {
    assertThat(WriteEvidence.ofFindings(new WriteAudit(4, 0, 1, 0, 0, 0, 0, List.of())))
        .isEqualTo("The cluster lost 1 of 4 acknowledged writes.");
    assertThat(WriteEvidence.ofFindings(new WriteAudit(4, 0, 0, 1, 1, 0, 0, List.of())))
        .isEqualTo("1 write took effect more than once. 1 key could not be read in time.");
  }

  @Test
  void alarmsAgreeWithTheirVerb() {
    assertThat(AlarmEvidence.of(List.of("a"), "raised")).isEqualTo("The alarm a was raised.");
    assertThat(AlarmEvidence.of(List.of("a", "b", "c"), "raised"))
        .isEqualTo("The alarms a, b and c were raised.");
  }

  @Test
  void stepUsesTheWordingOfItsRunner() {
    Step step = new Step(0, "revert", new StepAction.Revert(1), Step.Expectation.OK, null, null);
    StepRun run = new StepRun(2, step, _ -> "it timed out");
    run.recordTargets(List.of(), 1);
    run.addOutcome(new Outcome.Fail(FailReason.SHED, Explanation.QUEUED_TOO_LONG.of()));

    assertThat(run.report().detail()).isEqualTo("SHED: it timed out");
    assertThat(run.describeSurprise()).isEqualTo("Step 2 (revert) failed: it timed out.");
  }
}
