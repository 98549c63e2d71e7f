package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The trainer's guide names the built-in drills in their order, with their time limits. */
class CourseInDocsTest {
  private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| \\d+ \\| `[a-z-]+`");
  private static final Pattern LESSON =
      Pattern.compile("Drill \\d+: \\*[^*]+\\* \\([\\d.]+ min\\)");
  private static final Pattern QUESTION =
      Pattern.compile("(?m)^\\| \\d+(?= \\| `.*\\| [^|]+\\? \\|$)");
  private static final Pattern OPTIONAL = Pattern.compile("(?m)^\\| (\\d+) \\|.*, optional \\|");
  private static final Pattern SLOT = Pattern.compile("(?m)^\\| \\d\\d:\\d\\d \\| (\\d+) \\|");
  private static final Pattern BLIND =
      Pattern.compile("on-call( --engine etcd)? --seed (\\d+)`, which draws `([a-z-]+)`");

  private static String page;

  @BeforeAll
  static void readPage() throws IOException {
    page = Files.readString(Path.of("..", "docs", "teaching", "course.md"));
  }

  @Test
  void tableListsDrillsInOrder() {
    List<String> rows = drills("| %1$d | `%3$s`");
    assertThat(find(TABLE_ROW, page)).isEqualTo(rows);
    assertThat(find(TABLE_ROW, page.replace("`the-storm`", "`a-storm`"))).isNotEqualTo(rows);
  }

  @Test
  void timetablesListTheDrillsThatAreNotOptional() {
    List<String> lessons = new ArrayList<>(drills("Drill %1$d: *%2$s* (%4$s min)"));
    OPTIONAL
        .matcher(page)
        .results()
        .forEach(row -> lessons.removeIf(each -> each.startsWith("Drill " + row.group(1) + ":")));

    assertThat(find(LESSON, page)).containsExactlyInAnyOrderElementsOf(lessons);
    assertThat(find(LESSON, page.replace("first alarm*", "alarm*")))
        .doesNotContain(lessons.getFirst());
  }

  @Test
  void slotsFitHalfDayAndFullDay() {
    List<Integer> minutes =
        chapters()
            .map(text ->
                SLOT.matcher(text)
                    .results()
                    .mapToInt(slot -> Integer.parseInt(slot.group(1)))
                    .sum())
            .toList();

    assertThat(minutes).hasSameSizeAs(BuiltInDrills.Chapter.values());
    assertThat(minutes.getFirst()).isBetween(120, 240);
    assertThat(minutes.stream().mapToInt(Integer::intValue).sum()).isLessThanOrEqualTo(480);
  }

  @Test
  void eachChapterHasBlindCaseWhoseSeedDrawsWhatItSays() {
    assertThat(chapters()).allMatch(text -> text.contains("**Blind:**"));
    assertThat(BLIND.matcher(page).results())
        .hasSize(3)
        .allSatisfy(each ->
            assertThat(
                    (each.group(1) == null ? OnCall.IN_CONSOLE : OnCall.IN_TERMINAL)
                        .draw(Long.parseLong(each.group(2)))
                        .id())
                .isEqualTo("on-call-" + each.group(3)));
  }

  @Test
  void seedsDrawTheirWeaknesses() {
    List<String> heading = cellsOf("| drill | no weakness");
    for (String name : BuiltInDrills.Chapter.PLANNED_CHANGES.drills()) {
      Drill drill = BuiltInDrills.load(name);
      List<String> seeds = cellsOf("| `" + name + "` |");
      for (int column = 1; column < seeds.size(); column++) {
        if (!seeds.get(column).equals("–")) {
          assertThat(
                  drill.selectMalfunctions(Long.parseLong(seeds.get(column))).stream()
                      .map(Malfunction::kind)
                      .filter(drill::isWeakness)
                      .map(kind -> "`" + kind.word() + "`")
                      .findFirst()
                      .orElse("no weakness"))
              .as(name)
              .isEqualTo(heading.get(column));
        }
      }
    }
  }

  private static List<String> cellsOf(String start) {
    String row = page.lines().filter(line -> line.startsWith(start)).findFirst().orElseThrow();
    return Stream.of(row.substring(1).split("\\|")).map(String::strip).toList();
  }

  private static Stream<String> chapters() {
    return Stream.of(page.split("\n## ")).filter(text -> text.startsWith("Chapter"));
  }

  @Test
  void everyDrillHasDebriefQuestion() {
    List<String> numbers = drills("| %d");
    assertThat(find(QUESTION, page)).isEqualTo(numbers);
    assertThat(find(QUESTION, page.replace("| 7 |", "| 8 |"))).isNotEqualTo(numbers);
  }

  /** Formats each drill's number, title, name and time limit in minutes. */
  private static List<String> drills(String format) {
    return IntStream.range(0, BuiltInDrills.ALL.size())
        .mapToObj(i -> {
          Drill drill = BuiltInDrills.load(BuiltInDrills.ALL.get(i));
          BigDecimal minutes = BigDecimal.valueOf(drill.limits().timeMs() / 60_000.0);
          return format.formatted(
              i + 1,
              drill.title().english(),
              drill.id(),
              minutes.stripTrailingZeros().toPlainString());
        })
        .toList();
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).toList();
  }
}
