package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.PropertyResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileErrorTest {
  private static final Path BAD_SCENARIOS =
      Path.of("../cluster-core/src/test/resources/io/lifeboat/cluster/scenario/bad-scenarios.txt");
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final Messages CHINESE = Messages.strict(Language.CHINESE);

  /** Words that stand in files as they are: fields, names, constants. */
  private static final Pattern OF_A_FILE =
      Pattern.compile(
          "“[^”]*”|\"[^\"]*\"|'[^']*'|JSON|UTF-8|true|false|null|KiB|code|\\.lua|\\.py");

  private static final Pattern ENGLISH_WORD = Pattern.compile("[A-Za-z]{2,}");

  @ParameterizedTest
  @EnumSource
  void hasTheSamePlaceholdersInBothLanguages(FileError error) {
    Object[] marks =
        IntStream.range(0, error.arguments().size()).mapToObj(each -> "<" + each + ">").toArray();
    Phrase phrase = error.of(marks);
    assertThat(in(ENGLISH, phrase)).isEqualTo(phrase.toString());
    assertThat(
            Pattern.compile("<\\d>|\\{\\d}")
                .matcher(in(CHINESE, phrase))
                .results()
                .map(each -> (Object) each.group()))
        .containsExactlyInAnyOrder(marks);
  }

  /** A missing Chinese message would fall back to English unnoticed. */
  @ParameterizedTest
  @ValueSource(strings = {"mistakes", "mistakes_zh_CN"})
  void bundleHasExactlyTheTemplates(String bundle) throws IOException {
    try (InputStream in =
        Messages.class.getResourceAsStream(
            "/io/lifeboat/assets/messages/" + bundle + ".properties")) {
      assertThat(new PropertyResourceBundle(in).keySet())
          .containsExactlyInAnyOrderElementsOf(
              Stream.of(FileError.values()).map(each -> new Phrases.Key(each).key()).toList());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "nodes": 10 | “nodes”应为 1 到 9 的整数，实际是 10
          "steps": [{"do": "hot-key"}] | 缺少字段“percent”；应为 “percent”：1 到 100 的整数
          "algorithm": "rafd" | “algorithm”中有未知的词“rafd”（您是不是要写“raft”？）；应为 "raft" 或 "paxos"
          "checks": [] | “checks”应为至少含一个检查的列表，实际是列表（0）
          """)
  void translatesParserErrorsIntoChinese(String field, String expected) {
    String checks = field.contains("checks") ? "" : ", \"checks\": [{\"name\": \"repaired\"}]";
    String scenario = "{\"name\": \"a\", \"durationMs\": 1000, " + field + checks + "}";
    assertThat(in(CHINESE, scenarioProblem(scenario))).isEqualTo(expected);
  }

  /** The parser's own words begin with a capital letter or name its types. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"name\" \"x\"}",
        "{\"name\": \"x\" \"nodes\": 3}",
        "{'name': 1}",
        "{\"name\": x}",
        "{\"name\": ,}",
        "{\"name\": \"a\nb\"}",
        "{\"name\": \"a\\qb\"}",
        "{\"name\": \"a",
        "{\"nodes\": 03}",
        "{\"nodes\": 3.}",
        "{\"nodes\": NaN}",
        "{\"steps\": [1}",
        "{\"steps\": [",
        "{\"nodes\": 123456789012345678901234567890123456789}",
        "# mine\n{}",
        "/* mine\n{}",
        "/ mine\n{}",
        "{\u0001}"
      })
  void syntaxErrorsAvoidParserJargon(String json) {
    Phrase problem = scenarioProblem(json);
    assertThat(problem.toString())
        .matches("not JSON: [^A-Z].*")
        .doesNotContain("String", "Object", "token");
    assertKnown(List.of(problem));
  }

  @Test
  void leavesUnknownMessageUnchanged() {
    assertThat(in(CHINESE, Phrase.verbatim("The disk is on fire")))
        .isEqualTo("The disk is on fire");
  }

  /** The same in English as before, and no English in Chinese. */
  @Test
  void recognizesEveryScenarioError() throws IOException {
    List<Phrase> problems = new ArrayList<>();
    Pattern.compile("(?ms)^=== [^\\n]*\\n(.*?)^--- says$")
        .matcher(Files.readString(BAD_SCENARIOS))
        .results()
        .map(section -> scenarioProblem(section.group(1)))
        .filter(Objects::nonNull)
        .forEach(problems::add);
    assertThat(problems).hasSizeGreaterThan(50);
    assertKnown(problems);
  }

  /** Each part of a drill is replaced by something else, and each place cut off. */
  @Test
  void recognizesEveryDrillAndJsonError() {
    String drill = BuiltInDrills.load("the-leader-dies").text();
    List<Phrase> problems = new ArrayList<>();
    for (String other : List.of("7", "\"x\"", "[]", "{}", "null", "", "tru", "+1")) {
      for (int from = drill.indexOf(": "); from >= 0; from = drill.indexOf(": ", from + 1)) {
        int to = from + 2;
        while (",\n}]".indexOf(drill.charAt(to)) < 0) {
          to++;
        }
        problems.add(drillProblem(drill.substring(0, from + 2) + other + drill.substring(to)));
      }
    }
    for (int end = 0; end < drill.length(); end += 97) {
      problems.add(scenarioProblem(drill.substring(0, end)));
    }
    problems.removeIf(each -> each == null);
    assertThat(problems).hasSizeGreaterThan(100);
    assertKnown(problems);
  }

  private static @Nullable Phrase drillProblem(String text) {
    try {
      DrillParser.parse("drill", text);
      return null;
    } catch (BadScenarioException e) {
      return e.phrase();
    }
  }

  private static @Nullable Phrase scenarioProblem(String text) {
    try {
      ScenarioParser.parse("scenario", text);
      return null;
    } catch (BadScenarioException e) {
      return e.phrase();
    }
  }

  private static String in(Messages messages, Phrase phrase) {
    return messages.get(DeploymentMsg.PLAIN, Phrases.toText(phrase));
  }

  private static void assertKnown(List<Phrase> problems) {
    assertThat(problems)
        .allSatisfy(each -> assertThat(in(ENGLISH, each)).isEqualTo(each.toString()));
    assertThat(
            problems.stream()
                .filter(each ->
                    ENGLISH_WORD
                        .matcher(OF_A_FILE.matcher(in(CHINESE, each)).replaceAll(""))
                        .find())
                .map(each -> each + " → " + in(CHINESE, each))
                .distinct())
        .isEmpty();
  }

  @Test
  void recognizesInvalidRecordingValueErrors() {
    String fact = "{\"sequence\":%s,\"atMicros\":1,\"observer\":\"n1\",\"fact\":%s}";
    String killed = "{\"kind\":\"node-killed\",\"node\":\"n1\"}";
    List<String> lines = new ArrayList<>(List.of("[]", fact.formatted(1, killed) + "{}"));
    for (String wrong : List.of("\"x\"", "1.5", "null", "[]", "{}", "{\"kind\":\"x\"}")) {
      lines.add(fact.formatted(wrong, killed));
      lines.add(fact.formatted(1, wrong));
    }
    assertKnown(
        lines.stream()
            .map(line -> Phrase.of(catchThrowable(() -> FactJson.read(line, FactRecord.class))))
            .toList());
  }
}
