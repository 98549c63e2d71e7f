package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskConditionsTest {
  private static DrillRun asking(String standard) {
    String text =
        DrillRun.text()
            .replaceFirst("\"do\": \"nodes-running\"", "\"do\": " + standard.replace("'", "\""));
    return DrillRun.begun("the-leader-dies", text, 7);
  }

  private static String missing(DrillRun run) {
    Text text =
        Outstanding.seenBy(run.fold().traineeState(), run.course(), false).byTask().get("restore");
    return text == null ? "" : Messages.strict(Language.ENGLISH).format(text);
  }

  private static boolean isMet(DrillRun run) {
    return run.course().tasks().stream().anyMatch(TaskState::isCompleted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'nodes-running' | n1 is not working with the others | true",
        "'voters', 'count': 3 | n1 is not working with the others | true",
        "'voters', 'count': 2 | 3 voters instead of 2 | false",
        "'margin', 'least': 1 | the cluster can lose no node | true",
        "'leader', 'nodes': ['n3'] | n2 leads | false",
        "'members', 'nodes': ['n2'], 'without': ['n1'] | n1 is still a member | false",
        "'latency', 'mostMs': 100 | no requests | false"
      })
  void openTaskSaysWhatIsMissing(String standard, String text, boolean isMetByStart) {
    DrillRun run = asking(standard).leaderDies().cue("restore").calm(3);

    assertThat(missing(run)).contains(text);
    assertThat(isMet(run)).isFalse();
    assertThat(isMet(run.starts(1).calm(3))).isEqualTo(isMetByStart);
  }

  @Test
  void faultyNodeIsNamedOnlyAfterItsDiagnosis() {
    DrillRun run = asking("'voters', 'without': 'faulty'").leaderDies().cue("restore");

    assertThat(missing(run)).isEqualTo("the faulty node is still a member");
    assertThat(missing(run.diagnosis(MalfunctionKind.LEADER_KILLED, 1))).startsWith("n1 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'nodes-running'", "'nothing-broken'", "'values-right'"})
  void hiddenFaultKeepsTaskOpenWithoutShowing(String standard) {
    DrillRun run = asking(standard).cue("restore");
    String before = missing(run);

    run.script(new LogbookCommand.BeginMalfunction("bad-write", List.of()))
        .script(new OperatorCommand.ClientWrite("price", "0"))
        .fault(3, FaultPhase.INJECTING)
        .tell(new Fact.NodeFrozen(NodeId.of(3)));

    assertThat(missing(run)).isEqualTo(before);
    assertThat(isMet(run.calm(3))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"99, 1, 0, true", "98, 2, 0, false", "98, 0, 2, false", "98, 0, 0, false"})
  void latencyCountsEveryRequest(long fast, long slow, long refused, boolean isMet) {
    DrillRun run = asking("'latency', 'mostMs': 100").cue("restore");
    for (int i = 0; i < 24; i++) {
      run.requests(
          new RequestCounts(100, fast + slow, 0, refused, 0, 0, 0),
          new Latencies(Map.of(100L, fast, 110L, slow)));
    }

    assertThat(isMet(run)).isEqualTo(isMet);
    assertThat(missing(run)).matches(isMet ? "" : "98.% of the requests .*");
  }
}
