package io.lifeboat.console.application.results;

import io.lifeboat.console.application.files.OutputFormat;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The formats of a table of scores. */
public enum ScoreFormat implements OutputFormat {
  TEXT(OutputKind.TEXT_SCORES),
  CSV(OutputKind.CSV_SCORES),
  JSON(OutputKind.JSON_REPORT),
  HTML(OutputKind.HTML_REPORT);

  private final OutputKind kind;

  ScoreFormat(OutputKind kind) {
    this.kind = kind;
  }

  @Override
  public OutputKind kind() {
    return kind;
  }

  /**
   * The whole file, to be saved as UTF-8. CSV starts with a byte order mark, and is the only format
   * without the {@linkplain ScoreTable#notes notes}.
   */
  public String render(ScoreTable table, Messages messages) {
    return render(table, messages, CsvSeparator.COMMA);
  }

  /** The whole file, with this separator if it is CSV. */
  public String render(ScoreTable table, Messages messages, CsvSeparator separator) {
    return switch (this) {
      case TEXT -> toText(table, messages);
      case CSV -> ScoreData.toCsv(table, messages, separator);
      case JSON -> ScoreData.toJson(table, messages);
      case HTML -> ScorePage.of(table, messages);
    };
  }

  private static String toText(ScoreTable table, Messages messages) {
    List<String> lines = new ArrayList<>(List.of(messages.get(ResultMsg.TITLE), ""));
    List<Grid> grids = Grid.of(table.attempts(), messages);
    for (Grid grid : grids) {
      if (grids.size() > 1) {
        lines.add(messages.get(grid.title()));
      }
      lines.addAll(Columns.formatTable(grid.rows(), grid.hasFigures()));
      lines.add("");
      if (!grid.legend().isEmpty()) {
        grid.legend().forEach(line -> lines.add("  " + line));
        lines.add("");
      }
    }
    lines.addAll(table.notes(messages));
    String lineEnd = System.lineSeparator();
    return lines.stream()
            .map(String::stripTrailing)
            .collect(Collectors.joining(lineEnd))
            .stripTrailing()
        + lineEnd;
  }
}
