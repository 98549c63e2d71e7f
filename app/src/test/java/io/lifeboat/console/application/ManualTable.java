package io.lifeboat.console.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table in the manual that is generated from the program's descriptions, and found by its column
 * titles. A row that lacks its last cell keeps the one that is written in the page, in the row that
 * starts with the same name.
 */
public final class ManualTable {
  private static final Path REFERENCE = Path.of("..", "docs", "reference");
  private static final String UNWRITTEN = "TODO";
  private static final Pattern BORDER = Pattern.compile("(?<!\\\\)\\|");

  private final List<String> titles;
  private final List<List<String>> rows = new ArrayList<>();

  public ManualTable(String... titles) {
    this.titles = List.of(titles);
  }

  /** Adds a row, whose first cell starts with its name. */
  public ManualTable add(String... cells) {
    rows.add(Stream.of(cells).map(cell -> cell.replace("|", "\\|")).toList());
    return this;
  }

  /** Fails if a page of the reference is stale, and then writes it to {@code target/golden}. */
  public static void verify(String page, ManualTable... tables) throws IOException {
    verify(REFERENCE.resolve(page), Path.of("target", "golden", page), tables);
  }

  static void verify(Path page, Path generated, ManualTable... tables) throws IOException {
    List<String> written = Files.readAllLines(page);
    List<String> current = new ArrayList<>(written);
    for (ManualTable table : tables) {
      table.replaceIn(current);
    }
    if (!current.equals(written)) {
      Files.createDirectories(generated.getParent());
      Files.writeString(generated, String.join("\n", current) + "\n");
    }
    assertThat(written)
        .as("A table is out of date. Run: cp app/%s docs/reference/", generated)
        .containsExactlyElementsOf(current);
    assertThat(written)
        .as("Write the last cell of these rows in %s", page)
        .noneMatch(line -> line.endsWith("| " + UNWRITTEN + " |"));
  }

  private void replaceIn(List<String> page) {
    String head = line(titles);
    assertThat(page).as("the head of the table").containsOnlyOnce(head);
    int start = page.indexOf(head) + 2;
    Map<String, String> lastCells = new HashMap<>();
    while (start < page.size() && page.get(start).startsWith("|")) {
      List<String> cells = List.of(BORDER.split(page.remove(start), -1));
      lastCells.put(name(cells.get(1)), cells.get(cells.size() - 2).strip());
    }
    for (List<String> row : rows) {
      List<String> cells = new ArrayList<>(row);
      if (cells.size() < titles.size()) {
        cells.add(lastCells.getOrDefault(name(row.getFirst()), UNWRITTEN));
      }
      page.add(start++, line(cells));
    }
  }

  private static String name(String firstCell) {
    return firstCell.strip().split("[ ?]", 2)[0];
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |";
  }
}
