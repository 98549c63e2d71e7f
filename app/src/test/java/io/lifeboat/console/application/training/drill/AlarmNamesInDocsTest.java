package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The names that a drill file can use for alarms are in the manual, all of them and no other. */
class AlarmNamesInDocsTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|");

  private static List<String> names(String page) {
    int from = page.indexOf("## Catalogue");
    int to = page.indexOf("\n#", from + 1);
    assertThat(from).isPositive().isLessThan(to);
    return ROW.matcher(page.substring(from, to)).results().map(row -> row.group(1)).toList();
  }

  @Test
  void documentedAlarmsMatchCatalogue() throws IOException {
    String page = Files.readString(Path.of("..", "docs", "reference", "alarms.md"));
    List<String> catalogue = Arrays.stream(AlarmKind.values()).map(AlarmKind::id).toList();

    assertThat(names(page)).isEqualTo(catalogue);
    assertThat(names(page.replace("| `no-leader` |", "| no-leader |"))).isNotEqualTo(catalogue);
  }
}
