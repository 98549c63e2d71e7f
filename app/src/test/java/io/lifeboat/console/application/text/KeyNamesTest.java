package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyNamesTest {
  @ParameterizedTest
  @CsvSource({
    "Copy (Ctrl+C), Copy (Ctrl+C), Copy (Cmd+C)",
    "按住Ctrl可多选, 按住Ctrl可多选, 按住Cmd可多选",
    "Control+C stops it, Ctrl+C stops it, Ctrl+C stops it",
    "F1 or F11, F1 or F11, Fn+F1 or Ctrl+Cmd+F",
    "Control 0xF1, Control 0xF1, Control 0xF1"
  })
  void namesKeysAsEachSystemDoes(String written, String onPc, String onMac) {
    assertThat(KeyNames.PC.adapt(written)).isEqualTo(onPc);
    assertThat(KeyNames.MAC.adapt(written)).isEqualTo(onMac);
  }

  @Test
  void macCopiesWithCmdAndInterruptsWithCtrl() throws IOException {
    List<String> messages = shippedLines(".properties").stream().map(KeyNames.MAC::adapt).toList();

    assertThat(messages)
        .filteredOn(line -> line.contains("Cmd+C"))
        .isNotEmpty()
        .allMatch(line -> line.startsWith("copy="));
    assertThat(messages)
        .filteredOn(line -> line.contains("Ctrl+C"))
        .isNotEmpty()
        .allMatch(line ->
            line.matches("(.*footer|summary-serve|serve-about|running|exit-stopped|skippable)=.*"));
  }

  /** Drills and demonstrations are shown as written, because they may mean a terminal's keys. */
  @Test
  void shippedDrillsNameKeysOfBothSystems() throws IOException {
    assertThat(shippedLines(".json"))
        .filteredOn(line -> !KeyNames.MAC.adapt(line).equals(line))
        .allMatch(line -> line.contains("Mac"));
  }

  private static List<String> shippedLines(String extension) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("../assets/src/main/resources"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(extension)).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }
}
