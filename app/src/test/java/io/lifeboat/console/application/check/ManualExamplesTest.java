package io.lifeboat.console.application.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The references of scenarios and drills each start with a whole file that Lifeboat accepts. */
class ManualExamplesTest {

  private static String firstExample(String page) throws IOException {
    String text = Files.readString(Path.of("..", "docs", "reference", page));
    int start = text.indexOf('{', text.indexOf("```json"));
    return text.substring(start, text.indexOf("```", start));
  }

  @Test
  void scenarioIsValid() throws IOException, BadScenarioException {
    assertThat(ScenarioParser.parse("mine", firstExample("scenarios.md")).steps()).isNotEmpty();
  }

  @Test
  void drillIsValid() throws IOException, BadScenarioException {
    assertThat(DrillParser.parse("mine", firstExample("drill-files.md")).tasks()).isNotEmpty();
  }
}
