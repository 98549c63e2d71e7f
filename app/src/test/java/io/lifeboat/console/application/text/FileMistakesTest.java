package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.console.application.training.drill.DrillParser;
import io.lifeboat.console.application.training.drill.ShippedDrills;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileMistakesTest {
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
  void everyErrorHasEnglishAndChineseText(FileMistake mistake) {
    FileMistakes.Key key = new FileMistakes.Key(mistake);
    assertThat(ENGLISH.get(key, "a", "b", "c")).isNotBlank();
    assertThat(CHINESE.get(key, "a", "b", "c")).isNotBlank();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "nodes" must be a whole number from 1 to 9, found 10 | “nodes”应为 1 到 9 的整数，实际是 10
          missing field "atMs"; expected "atMs": a whole number from 0 to 1000 | 缺少字段“atMs”；应为 “atMs”：0 到 1000 的整数
          unknown word "Kil" for "do" (did you mean "kill"?); expected one of "kill" or "start" | “do”中有未知的词“Kil”（您是不是要写“kill”？）；应为 "kill" 或 "start"
          fact 3 follows fact 9 | 事实 3 出现在事实 9 之后
          """)
  void translatesParserErrorsIntoChinese(String words, String expected) {
    assertThat(FileMistakes.in(CHINESE, words)).isEqualTo(expected);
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
        "// mine\n{}",
        "{\u0001}"
      })
  void syntaxErrorsAvoidParserJargon(String json) {
    String problem = scenarioProblem(json);

    assertThat(problem).matches("not JSON: [^A-Z].*").doesNotContain("String", "Object", "token");
    assertKnown(List.of(problem));
  }

  @Test
  void leavesUnknownMessageUnchanged() {
    assertThat(FileMistakes.of("The disk is on fire")).isEqualTo("The disk is on fire");
  }

  /** The same in English as before, and no English in Chinese. */
  @Test
  void recognizesEveryScenarioError() throws IOException {
    List<String> problems = new ArrayList<>();
    Pattern place = Pattern.compile("[\\w-]+\\.json:\\d+:\\d+: (.+)");
    for (String line : Files.readAllLines(BAD_SCENARIOS)) {
      var matcher = place.matcher(line);
      if (matcher.matches()) {
        problems.add(matcher.group(1));
      }
    }
    assertThat(problems).hasSizeGreaterThan(50);
    assertKnown(problems);
  }

  /** Each part of a drill is replaced by something else, and each place cut off. */
  @Test
  void recognizesEveryDrillAndJsonError() {
    String drill = ShippedDrills.shipped("the-leader-dies").text();
    List<String> problems = new ArrayList<>();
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

  private static @Nullable String drillProblem(String text) {
    try {
      DrillParser.parse("drill", text);
      return null;
    } catch (BadScenarioException e) {
      return e.problem();
    }
  }

  private static @Nullable String scenarioProblem(String text) {
    try {
      ScenarioParser.parse("scenario", text);
      return null;
    } catch (BadScenarioException e) {
      return e.problem();
    }
  }

  private static void assertKnown(List<String> problems) {
    assertThat(problems)
        .allSatisfy(each -> assertThat(FileMistakes.in(ENGLISH, each)).isEqualTo(each));
    assertThat(
            problems.stream()
                .filter(
                    each ->
                        ENGLISH_WORD
                            .matcher(
                                OF_A_FILE.matcher(FileMistakes.in(CHINESE, each)).replaceAll(""))
                            .find())
                .map(each -> each + " → " + FileMistakes.in(CHINESE, each))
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
            .map(line -> catchThrowable(() -> FactJson.fromLine(line)).getMessage())
            .toList());
  }
}
