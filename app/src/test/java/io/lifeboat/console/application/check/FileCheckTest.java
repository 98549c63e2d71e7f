package io.lifeboat.console.application.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.DemoFiles;
import io.lifeboat.console.application.training.incident.IncidentParser;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class FileCheckTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static List<String> check(FileKind kind, String text) throws BadScenarioException {
    return FileCheck.of(kind, "f", text).diagnostics().stream()
        .map(each -> each.format("f", ENGLISH))
        .toList();
  }

  private static String template(FileKind kind) {
    return Examples.template(kind, Language.ENGLISH);
  }

  @ParameterizedTest
  @EnumSource
  void shippedFilesAndTemplatesAreRecognisedAndGetNoWarning(FileKind kind)
      throws BadScenarioException {
    for (String name : Examples.names(kind)) {
      String text = Examples.find(kind, name).orElseThrow();
      assertThat(check(kind, text)).as(name).isEmpty();
      assertThat(FileKind.recognise(Located.parse(name, text)))
          .contains(BuiltInIncidents.NAMES.contains(name) ? FileKind.DRILL : kind);
    }
    for (Language language : Language.values()) {
      assertThat(check(kind, Examples.template(kind, language))).isEmpty();
    }
  }

  @Test
  void reportsEveryMistakeOnceAndInOrder() throws BadScenarioException {
    String drill =
        template(FileKind.DRILL)
            .replace("\"basic\"", "\"basik\"")
            .replace("\"story\"", "\"storry\"")
            .replace("\"target\": \"follower\"", "\"tagret\": \"n7\", \"durationMs\": -1")
            .replace("\"diagnose\", \"withinMs\": 60000", "\"diagnose\"")
            .replace("\"nodes-running\"", "\"nodes-run\"")
            .replace("\"task\": \"repair\"", "\"task\": \"repare\"")
            .replace("\"limits\": {\"timeMs\": 180000},", "");

    assertThat(check(FileKind.DRILL, drill))
        .zipSatisfy(
            List.of(
                "f:5:1: missing field \"limits\"",
                "f:7:12: unknown word \"basik\"",
                "f:9:3: unknown field \"storry\"",
                "f:16:46: unknown field \"tagret\"",
                "f:16:56: \"n7\" cannot be a target",
                "f:16:76: \"durationMs\" must be",
                "f:26:19: missing field \"withinMs\"",
                "f:36:26: unknown word \"nodes-run\"",
                "f:44:21: unknown word \"repare\""),
            (line, start) -> assertThat(line).startsWith(start));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SCENARIO | 'tolerance': 'low' | 'policy': 'conservative.lua' | warning: the policy is not used
          SCENARIO | {'name': 'linearizable'} | {'name': 'alarm-raised', 'alarms': ['fire']} | There is no alarm
          SCENARIO | 'name': 'linearizable' | 'name': 'reads-answered-without-leader', 'atLeastPercent': 9 | warning: check
          SCENARIO | 'do': 'kill' | 'do': 'replace-key' | step "replace-key" cannot run: certificates
          SCENARIO | {'do': 'kill' | {'do': 'heal-all'}, {'do': 'kill' | step "kill" cannot run: "heal-all" locks
          DRILL | 'do': 'kill' | 'do': 'exhaust-memory' | warning: step "exhaust-memory" needs a process
          DRILL | 'kind': 'node-killed' | 'kind': 'partition' | warning: the right diagnosis is to be "partition"
          DRILL | 'follower'} | 'follower'}, {'do': 'revert', 'step': 1} | warning: "revert" does nothing
          DRILL | {'nodes': 3} | {'policy': 'mine.lua'} | a drill can only use a shipped policy
          DRILL | {'nodes': 3} | {'policy': 'cost-first.py'} | warning: the policy is not used
          DRILL | 'do': 'nodes-running' | 'do': 'has-space' | warning: this task cannot be met
          DEMONSTRATION | 'leader'}] | 'follower'}] | warning: this part waits for "new-leader"
          DEMONSTRATION | The leader is | {leader} is | warning: {leader} names the new leader
          DEMONSTRATION | {leader} leads | {damaged} leads | warning: {damaged} would be shown as
          DEMONSTRATION | {leader} leads | {boss} leads | unknown word "{boss}" for "say"; expected one of
          DEMONSTRATION | 'do': 'start' | 'do': 'revert' | a demonstration has no "revert"
          DEMONSTRATION | 'do': 'kill' | 'do': 'fill-disk' | step "fill-disk" cannot run in a demonstration
          DEMONSTRATION | 'do': 'kill' | 'do': 'expire-certificate' | step "expire-certificate" cannot run
          DEMONSTRATION | 'do': 'kill' | 'do': 'small-quota' | step "small-quota" cannot run
          DEMONSTRATION | dies?' | dies?', 'until': 'degraded' | warning: this part waits for "degraded"
          DEMONSTRATION | dies?' | dies?', 'again': 'votes' | warning: "again" replays
          """)
  void findsWhatWouldFailOrHaveNoEffect(FileKind kind, String right, String wrong, String message)
      throws BadScenarioException {
    String text = template(kind).replace(right.replace('\'', '"'), wrong.replace('\'', '"'));

    assertThat(check(kind, text))
        .singleElement()
        .satisfies(line -> assertThat(line.replaceFirst("f:\\d+:\\d+: ", "")).startsWith(message));
  }

  @Test
  void warnsOfTasksThatOneAnswerDecidesAndOfAFaultThatNoOneEnds() throws BadScenarioException {
    String drill =
        template(FileKind.DRILL)
            .replace(
                "\"malfunctions\": [",
                """
                "malfunctions": [
                  {"kind": "partition", "steps": [{"do": "partition", "groups": ["n1", "rest"]}]},\
                """)
            .replace("\"nodes-running\"", "\"diagnose\"")
            .replaceFirst("\"cure\": .*", "");

    assertThat(check(FileKind.DRILL, drill))
        .zipSatisfy(
            List.of("cannot end this fault", "every fault", "every fault"),
            (line, text) -> assertThat(line).contains("warning", text));
  }

  @Test
  void earlierStepsChangeWhatIsPossible() throws BadScenarioException {
    String steps =
        """
        {"do": "set-tolerance", "level": "high"}, {"do": "heal-all"}, {"do": "rearm"},
        {"do": "replace-key", "target": "n1"}, {"do": "small-quota", "target": "n1", "expect": "fail"}
        """;
    for (FileKind kind : FileKind.values()) {
      assertThat(check(kind, SampleSteps.file(kind, EngineKind.ATOMIX, steps))).isEmpty();
    }
  }

  /** The parsers go on with stand-ins, which nothing may trip over. */
  @Property(tries = 300)
  void damagedFileHasAnErrorIfItsRunRefusesIt(@ForAll FileKind kind, @ForAll long seed)
      throws BadScenarioException {
    Random random = new Random(seed);
    List<String> names = Examples.names(kind);
    String name = names.get(random.nextInt(names.size()));
    JsonNode file = JsonMappers.tree(Examples.find(kind, name).orElseThrow());
    for (int i = random.nextInt(4); i >= 0; i--) {
      damage(file, random);
    }
    String text = file.toPrettyString();

    List<Diagnostic> found = FileCheck.of(kind, "f", text).diagnostics();

    found.forEach(each -> each.format("f", Messages.strict(Language.CHINESE)));
    try {
      switch (kind) {
        case SCENARIO -> IncidentParser.parseScenario("f", text);
        case DRILL -> IncidentParser.parse("f", DrillParser.parse("f", text));
        case DEMONSTRATION -> DemoFiles.parse("f", text);
      }
    } catch (BadScenarioException refusal) {
      assertThat(found).as(text).contains(Diagnostic.of(refusal));
    }
  }

  private static void damage(JsonNode node, Random random) {
    List<String> values = List.of("null", "[]", "{}", "-1", "1e30", "0.5", "\"\"", "\"n9\"", "[7]");
    JsonNode other = JsonMappers.tree(values.get(random.nextInt(values.size())));
    int index = random.nextInt(Math.max(1, node.size()));
    JsonNode child = node.valueStream().skip(index).findFirst().orElse(null);
    if (child != null && !child.isEmpty() && random.nextInt(5) > 0) {
      damage(child, random);
    } else if (child != null && node instanceof ObjectNode object) {
      String name = List.copyOf(object.propertyNames()).get(index);
      object.remove(name);
      switch (random.nextInt(3)) {
        case 0 -> object.set(name, other);
        case 1 -> object.set(name + "s", child);
        default -> {}
      }
    } else if (child != null) {
      node.asArray().set(index, other);
    }
  }
}
