package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The trainer's guide names the built-in drills in their order, with their time limits. */
class CourseInDocsTest {
  private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| \\d+ \\| `[a-z-]+`");
  private static final Pattern LESSON =
      Pattern.compile("Drill \\d+: \\*[^*]+\\* \\([\\d.]+ min\\)");
  private static final Pattern QUESTION = Pattern.compile("(?m)^\\| \\d+(?= \\| [^|]+\\? \\|)");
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
  void timetablesListDrillsInOrder() {
    List<String> lessons = drills("Drill %1$d: *%2$s* (%4$s min)");
    assertThat(find(LESSON, page)).isEqualTo(lessons);
    assertThat(find(LESSON, page.replace("first alarm*", "alarm*"))).isNotEqualTo(lessons);
  }

  @Test
  void everyDrillHasDebriefQuestion() {
    List<String> numbers = drills("| %d");
    assertThat(find(QUESTION, page)).isEqualTo(numbers);
    assertThat(find(QUESTION, page.replace("| 7 |", "| 8 |"))).isNotEqualTo(numbers);
  }

  /** Formats each drill's number, title, name and time limit in minutes. */
  private static List<String> drills(String format) {
    return IntStream.range(0, BuiltInDrills.NAMES.size())
        .mapToObj(
            i -> {
              Drill drill = BuiltInDrills.load(BuiltInDrills.NAMES.get(i));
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
