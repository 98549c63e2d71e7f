package io.lifeboat.console.application.results;

import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.TextEscaper;
import java.time.ZoneId;
import java.util.List;

/** Writes a table of scores as a self-contained, printable HTML page. All text is escaped. */
final class ScorePage {
  private static final String HEAD =
      """
      <!DOCTYPE html>
      <html lang="%s">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" \
      content="default-src 'none'; style-src 'unsafe-inline'">
      """;
  private static final String STYLE =
      """
      <style>
      body{font:15px/1.5 "Source Sans 3","Segoe UI",Roboto,"Noto Sans CJK SC","Microsoft YaHei",\
      sans-serif;color:#1c1c1c;background:#fff;max-width:1280px;margin:2em auto;padding:0 1.5em}
      h1{font-size:1.7em;margin:0}h2{font-size:1.15em;margin:1.4em 0 .3em;break-after:avoid}
      table{border-collapse:collapse;margin:.4em 0;font-variant-numeric:tabular-nums}
      th,td{text-align:left;vertical-align:baseline;padding:.25em 1em .25em 0;\
      border-bottom:1px solid #d4d4d4}
      th{font-weight:600;color:#4d4d4d;border-bottom:2px solid #3a3a3a}
      tr{break-inside:avoid}.n{text-align:right}td.n{white-space:nowrap}
      td:first-child{font-weight:600;min-width:7em;overflow-wrap:anywhere}
      .attempts{width:100%}.attempts td:nth-child(3){white-space:nowrap}
      .attempts td:last-child{font-size:.85em;color:#4d4d4d;min-width:9em;overflow-wrap:anywhere}
      p{margin:.2em 0;overflow-wrap:anywhere}small,footer{color:#4d4d4d;font-size:.9em}
      small{display:block}footer{margin-top:2em}
      @page{size:A4 landscape;margin:14mm}
      @media print{body{font-size:9.5pt;margin:0;max-width:none;padding:0}}
      </style>
      """;

  private final StringBuilder out = new StringBuilder();

  private ScorePage() {}

  static String of(ScoreTable table, Messages messages) {
    return new ScorePage().render(table, messages);
  }

  private String render(ScoreTable table, Messages messages) {
    out.append(HEAD.replace("%s", messages.language().tag()));
    appendTag("title", messages.get(ResultMsg.TITLE));
    out.append(STYLE).append("</head>\n<body>\n");
    appendTag("h1", messages.get(ResultMsg.TITLE));
    for (Grid grid : Grid.of(table.attempts(), messages)) {
      appendTag("h2", messages.get(grid.title()));
      appendTable(grid);
      grid.legend().forEach(line -> appendTag("small", line));
    }
    List<String> notes = table.notes(messages);
    if (!notes.isEmpty()) {
      appendTag("h2", messages.get(ResultMsg.NOTES));
      notes.forEach(note -> appendTag("p", note));
    }
    appendTag("footer", messages.get(ResultMsg.FOOT, ZoneId.systemDefault().getId()));
    return out.append("</body>\n</html>\n").toString();
  }

  private void appendTable(Grid grid) {
    out.append("<table class=\"").append(grid.title().key()).append("\">\n<thead>");
    appendRow("th", grid.rows().getFirst(), grid);
    out.append("</thead>\n");
    grid.rows().stream().skip(1).forEach(row -> appendRow("td", row, grid));
    out.append("</table>\n");
  }

  private void appendRow(String tag, List<String> cells, Grid grid) {
    out.append("<tr>");
    for (int i = 0; i < cells.size(); i++) {
      out.append('<').append(tag).append(grid.hasFigures().test(i) ? " class=\"n\">" : ">");
      out.append(TextEscaper.html(cells.get(i))).append("</").append(tag).append('>');
    }
    out.append("</tr>\n");
  }

  private void appendTag(String name, String text) {
    out.append('<').append(name).append('>').append(TextEscaper.html(text));
    out.append("</").append(name).append(">\n");
  }
}
