package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemFormatTest {
  private static String sites(String first, String second) {
    return "{\"sites\": [{%s}, {%s}]}".formatted(first, second).replace('\'', '"');
  }

  private static Scenario scenario(String fields, String steps) throws BadScenarioException {
    return ScenarioParser.parse("s.json", scenarioText(fields, steps));
  }

  private static String scenarioText(String fields, String steps) {
    return "{'name': 's', 'durationMs': 9000, %s,\n'steps': [%s], 'checks': [{'name': 'recovers'}]}"
        .formatted(fields, steps)
        .replace('\'', '"');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'name': 'B', 'nodes': ['A_1'], 'roundTripMs': {'A': 5}      | "A_1" is already in use as "a-1"
          'name': 'B', 'nodes': ['b'], 'roundTripMs': {'A': 5}        | "b" is already in use as "B"
          'name': 'a', 'nodes': ['b-1']                               | "a" is already in use as "A"
          'name': 'B', 'nodes': ['Leader'], 'roundTripMs': {'A': 5}   | "Leader" is a role
          'name': 'all', 'nodes': ['b-1'], 'roundTripMs': {'A': 5}    | "all" is a role
          'name': 'B', 'nodes': ['n1'], 'roundTripMs': {'A': 5}       | "n1" is the id of another node
          'name': 'B', 'nodes': ['b;rm'], 'roundTripMs': {'A': 5}     | letters, digits, dots
          'name': '<b>', 'nodes': ['b-1'], 'roundTripMs': {'A': 5}    | letters, digits, spaces
          'name': 'B', 'nodes': ['b-1']                               | between "B" and "A" is missing
          'name': 'B', 'nodes': [], 'roundTripMs': {'A': 5}           | the site "B" has no nodes
          'name': 'B', 'nodes': ['b-1'], 'roundTripMs': {'C': 5}      | "C" is not one of the other sites
          'name': 'B', 'nodes': ['b-1'], 'roundTripMs': {'A': 301}    | from 1 to 300
          'name': 'B', 'nodes': ['b-1'], 'roundTripMs': [5]           | an object with at most 3 fields
          'name': 'B', 'nodes': ['1','2','3','4','5','6','7','8','9'] | at most 9 nodes
          """)
  void mistakeNamesItsCause(String second, String message) {
    assertThatThrownBy(
            () -> SystemFormat.parse("f", sites("'name': 'A', 'nodes': ['a-1']", second)))
        .isInstanceOf(BadScenarioException.class)
        .hasMessageContaining(message);
  }

  @Test
  void sparesFollowAllMembersAndSurviveWriting() throws BadScenarioException {
    SystemDescription system =
        SystemFormat.parse(
            "f",
            sites(
                "'name': '上海', 'nodes': ['一号'], 'spares': ['二号']",
                "'name': 'US East', 'nodes': ['n2'], 'clients': true, 'roundTripMs': {'上海': 200}"));

    assertThat(system.size()).isEqualTo(2);
    assertThat(system.findNode("二号")).contains(NodeId.of(3));
    assertThat(system.findSite("us-east")).isEqualTo(system.siteOf(NodeId.CLIENT));
    assertThat(system.roundTripMs(NodeId.of(3), NodeId.CLIENT)).isEqualTo(200);
    assertThat(SystemFormat.parse("f", SystemFormat.write(system))).isEqualTo(system);
  }

  @Test
  void everythingIsOptional() throws BadScenarioException {
    assertThat(SystemFormat.parse("f", "{}")).isEqualTo(SystemDescription.NONE);
  }

  @ParameterizedTest
  @CsvSource({"two-sites, 500, 100", "three-sites, 900, 100", "four-sites, 1500, 150"})
  void timeoutsFollowLongestRoundTrip(String name, int electionMs, int heartbeatMs)
      throws BadScenarioException {
    Scenario scenario = scenario("'system': '" + name + "'", "");

    assertThat(scenario.electionTimeoutMs()).isEqualTo(electionMs);
    assertThat(scenario.heartbeatMs()).isEqualTo(heartbeatMs);
  }

  @Test
  void stepsTakeNamesOfNodesAndSites() throws BadScenarioException {
    Scenario scenario =
        scenario(
            "'system': 'three-sites'",
            "{'do': 'kill', 'target': ['IAD-1', 'paris']}, {'do': 'replace-node', 'node': 'fra-2',"
                + " 'with': 'n6', 'site': 'virginia'}");

    assertThat(scenario.steps().getFirst().action().targets().getFirst().selectors())
        .containsExactly(new Target.Named(NodeId.of(5)), new Target.InSite("Paris", false));
    assertThat(scenario.steps().getLast().action().sampleCommand())
        .contains(new OperatorCommand.ReplaceNode(NodeId.of(2), NodeId.of(6), "Virginia"));
  }

  @Test
  void rejectsSiteWithoutSystemAndOtherNumberOfNodes() {
    assertThatThrownBy(() -> scenario("'nodes': 3", "{'do': 'lose-site', 'site': 'Paris'}"))
        .hasMessageContaining("at least two sites");
    assertThatThrownBy(() -> scenario("'nodes': 3, 'system': 'two-sites'", ""))
        .hasMessageContaining("5 nodes, not 3");
  }

  @Test
  void fileNextToScenarioIsReadWithoutMovingLines(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("mine.json"),
        "\uFEFF// Mine\r\n" + SystemFiles.findShippedText("two-sites").orElseThrow());
    Path file = folder.resolve("s.json");

    Files.writeString(
        file, scenarioText("'system': 'mine.json'", "{'do': 'kill', 'target': 'par-2'}"));
    assertThat(ScenarioParser.load(file).system()).isEqualTo(SystemFiles.exampleWith(2));

    Files.writeString(
        file, scenarioText("'system': 'mine.json'", "{'do': 'kill', 'target': 'par-3'}"));
    assertThatThrownBy(() -> ScenarioParser.load(file))
        .isInstanceOfSatisfying(
            BadScenarioException.class, bad -> assertThat(bad.line()).isEqualTo(2));

    Files.writeString(file, scenarioText("'system': 'other.json'", ""));
    assertThatThrownBy(() -> ScenarioParser.load(file))
        .hasMessageContaining("\"other.json\" cannot be read");
  }
}
