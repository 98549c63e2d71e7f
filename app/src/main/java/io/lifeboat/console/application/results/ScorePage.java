package io.lifeboat.console.application.results;

import io.lifeboat.console.application.text.HtmlPage;
import io.lifeboat.console.application.text.HtmlTable;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import java.time.ZoneId;
import java.util.List;

/** Writes a table of scores as a printable HTML page. */
final class ScorePage {
  private ScorePage() {}

  record Section(ResultMsg heading, String name, HtmlTable table, List<String> legend) {}

  static String of(ScoreTable table, Messages messages) {
    List<Grid> grids = Grid.of(table.attempts(), messages);
    return new HtmlPage("scores.html", ResultMsg.TITLE, messages)
        .with("grids", grids.stream().map(ScorePage::section).toList())
        .with("notesHeading", ResultMsg.NOTES)
        .with("notes", table.notes(messages))
        .with("footer", Text.of(ResultMsg.FOOT, ZoneId.systemDefault().getId()))
        .render();
  }

  private static Section section(Grid grid) {
    HtmlTable table =
        new HtmlTable(
            column -> grid.hasFigures().test(column) ? "n" : "", grid.rows().getFirst().toArray());
    grid.rows().stream().skip(1).forEach(row -> table.addRow("", row.toArray()));
    return new Section(grid.title(), grid.title().key(), table, grid.legend());
  }
}
