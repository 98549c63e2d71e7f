package io.lifeboat.console.application.training.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Check;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

class BuiltInIncidentsTest {
  static final List<String> NAMES = BuiltInIncidents.NAMES;

  private static final String TEXT = BuiltInIncidents.load("forty-three-seconds").drill().text();
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static Incident parse(String text) throws BadScenarioException {
    return IncidentParser.parse("i.json", DrillParser.parse("i.json", text)).orElseThrow();
  }

  @ParameterizedTest
  @FieldSource("NAMES")
  void oneFileGivesCardDrillScenarioAndDemonstration(String name) throws IOException {
    Incident incident = BuiltInIncidents.load(name);

    assertThat(List.of(incident.drill().id(), incident.scenario().name())).containsOnly(name);
    assertThat(BuiltInDrills.NAMES).doesNotContain(name);
    assertThat(BuiltInScenarios.NAMES).doesNotContain(name);
    assertThat(incident.source().url()).startsWith("https://");
    assertThat(incident.sections())
        .allMatch(each -> each.words().chinese().matches("(?s).*\\p{IsHan}.*"));
    assertThat(ScenarioCompatibility.findProblem(incident.scenario())).isEmpty();
    assertThat(incident.scenario().checks())
        .extracting(Check::name)
        .containsAnyOf("alarm-raised", "leader-changes");
    assertThat(
            incident.demo().parts().stream()
                .flatMap(part -> part.steps().stream().map(Step::action)))
        .containsExactlyElementsOf(incident.scenario().steps().stream().map(Step::action).toList());
    assertThat(
            incident.demo().parts().stream()
                .mapToLong(part -> part.lastStepMs() + part.restMs())
                .sum())
        .isBetween(119_000L, 120_000L);
    assertThat(Files.readString(Path.of("../docs/teaching/incidents.md")))
        .contains("`" + name + "`");
  }

  @Test
  void scenarioRunsPreparationMalfunctionAndCureInOrder() throws BadScenarioException {
    String preparation =
        "'preparation': [{'atMs': 0, 'do': 'transfer-leadership', 'target': 'n2'}], 'tasks'";

    assertThat(parse(TEXT.replace("\"tasks\"", preparation.replace('\'', '"'))).scenario().steps())
        .extracting(step -> step.atMs() + " " + step.word())
        .containsExactly("0 transfer-leadership", "6000 partition", "54000 transfer-leadership");
  }

  @Test
  void captionsKeepPaceWithTimedFault() throws BadScenarioException {
    List<Demo.Part> parts = parse(TEXT).demo().parts();

    assertThat(parts.get(1).restMs() + parts.get(2).restMs()).isEqualTo(44_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2018-10-21 | 21.10.2018",
        "\"atMs\": 52000, \"do\": \"transfer-leadership\" | \"atMs\": 52000, \"do\": \"wait\"",
        "digests-agree | digests-differ",
        "diagnosedSeconds | diagnosedMinutes"
      })
  void reportsMistakeOnItsLine(String right, String wrong) {
    long line = TEXT.substring(0, TEXT.indexOf(right)).lines().count();

    assertThatThrownBy(() -> parse(TEXT.replace(right, wrong)))
        .isInstanceOfSatisfying(
            BadScenarioException.class, bad -> assertThat(bad.line()).isEqualTo(line));
  }

  @Test
  void refusesUnknownAlarmBeforeRun() throws BadScenarioException {
    Scenario typo =
        parse(
                TEXT.replace(
                    "\"alarm-raised\", \"alarms\": [\"", "\"alarm-raised\", \"alarms\": [\"x"))
            .scenario();

    assertThat(ScenarioCompatibility.findProblem(typo).map(ENGLISH::format).orElseThrow())
        .startsWith("There is no alarm “xservice-unavailable”");
  }

  @Test
  void comparesTimesOnlyWhereSourceGivesThem() throws BadScenarioException {
    DrillScore.Times own = new DrillScore.Times(null, 14_000_000L, null, 0, 0, 0, 0);

    assertThat(OriginalTimes.withComparison(parse(TEXT).drill(), own).stream().map(ENGLISH::format))
        .endsWith(
            "In the original incident, the cause was found after 10 min. Your time: 14 s",
            "In the original incident, recovery took 24 h 11 min. Your time: not reached");
    assertThat(OriginalTimes.withComparison(BuiltInIncidents.load("fourth-member").drill(), own))
        .isEqualTo(DrillFormatter.times(BuiltInIncidents.load("fourth-member").drill(), own));
  }
}
