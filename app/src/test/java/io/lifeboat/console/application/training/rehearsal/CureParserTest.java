package io.lifeboat.console.application.training.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CureParserTest {
  private static List<CureStep> parse(String step) throws BadScenarioException {
    String text = DrillRun.text().replaceFirst("\"cure\": .*", "\"cure\": [{" + step + "}],");
    return CureParser.parse("mine", DrillParser.parse("mine", text)).orElseThrow();
  }

  @Test
  void everyShippedDrillHasACureThatItsClusterOffers() throws BadScenarioException {
    for (Drill drill : ShippedCuresTest.shipped()) {
      assertThat(
              DrillCompatibility.findProblem(
                  drill, CureParser.parse(drill.id(), drill).orElseThrow(), Hosting.PROCESSES))
          .isEmpty();
    }
  }

  @Test
  void faultyMeansTheStruckNode() throws BadScenarioException {
    CureStep step =
        parse("\"do\": \"replace-node\", \"node\": \"Faulty\", \"with\": \"n4\"").getFirst();

    assertThat(step.resolve(DrillRun.begun().fold().progress())).isEmpty();
    assertThat(step.resolve(DrillRun.begun().leaderDies().fold().progress()))
        .extracting(Step::action)
        .containsExactly(
            new StepAction.Fixed(new OperatorCommand.ReplaceNode(NodeId.of(1), NodeId.of(4))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "do": "isolate", "target": "faulty"        | a trainee may not use "isolate"
          "do": "revert", "step": 1                  | a trainee may not use "revert"
          "do": "compare", "task": "restor"          | did you mean "restore"
          "do": "compare", "malfunction": "overload" | expected "leader-killed"
          "do": "compare", "atMs": 180001            | from 0 to 180000
          "do": "start", "target": "n4"              | cannot be a target
          """)
  void reportsMistakeWithItsPlace(String step, String message) {
    assertThatThrownBy(() -> parse(step))
        .hasMessageMatching("mine:\\d+:\\d+: .*")
        .hasMessageContaining(message);
  }
}
