package io.lifeboat.console.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each planted mistake in a generated table is found. */
class ManualTableTest {
  private static final String STOP = "| `stop` | `target` | Stops a \\| b. |\n";
  private static final String PAGE =
      "Before.\n\n| step | fields | effect |\n|---|---|---|\n"
          + STOP
          + "| `wait` | `ms` (1–9) | Waits. |\n\nAfter.\n";

  @TempDir private Path folder;

  private Path generated() {
    return folder.resolve("generated.md");
  }

  private void verify(String page) throws IOException {
    ManualTable.verify(
        Files.writeString(folder.resolve("page.md"), page),
        generated(),
        new ManualTable("step", "fields", "effect")
            .add("`stop`", "`target`")
            .add("`wait`", "`ms` (1–9)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void acceptsCurrentTable(String lineBreak) throws IOException {
    verify(PAGE.replace("\n", lineBreak));

    assertThat(generated()).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"`ms` (1–5)", "`ms` (1–9), `gone`", ""})
  void findsStaleFieldsAndKeepsWrittenCells(String stale) {
    assertThatThrownBy(() -> verify(PAGE.replace("`ms` (1–9)", stale)))
        .hasMessageContaining("out of date");

    assertThat(generated()).content().isEqualTo(PAGE);
  }

  @Test
  void findsRowThatProgramNoLongerHas() {
    assertThatThrownBy(() -> verify(PAGE.replace(STOP, STOP + "| `gone` |  | Went. |\n")))
        .hasMessageContaining("out of date");

    assertThat(generated()).content().isEqualTo(PAGE);
  }

  @Test
  void newRowFailsUntilItsLastCellIsWritten() throws IOException {
    assertThatThrownBy(() -> verify(PAGE.replace(STOP, ""))).hasMessageContaining("out of date");

    String copied = Files.readString(generated());
    assertThatThrownBy(() -> verify(copied)).hasMessageContaining("Write the last cell");
    verify(copied.replace("TODO", "Stops."));
  }

  @Test
  void findsMissingTable() {
    assertThatThrownBy(() -> verify(PAGE.replace("| effect |", "| meaning |")))
        .hasMessageContaining("the head of the table");
  }
}
