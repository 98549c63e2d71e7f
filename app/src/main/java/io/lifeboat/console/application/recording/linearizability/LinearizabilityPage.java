package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TextEscaper;
import java.util.List;

/** A self-contained HTML page with the verdicts on histories. */
public final class LinearizabilityPage {
  private static final String STYLE =
      """
      :root{--ink:#1c1c1c;--paper:#fff;--bar:#e6e6e6;--bad:#fbe3d4;--band:#cfe5f2;--line:#d4d4d4;\
      --dim:#4d4d4d;--broken:#b34a00}
      @media(prefers-color-scheme:dark){:root{--ink:#ececec;--paper:#1e1e1e;--bar:#3c3c3c;\
      --bad:#5a2c10;--band:#17384a;--line:#4a4a4a;--dim:#b8b8b8;--broken:#ff9d5c}}
      body{font:15px/1.5 "Source Sans 3","Segoe UI",Roboto,"Noto Sans CJK SC","Microsoft YaHei",\
      sans-serif;color:var(--ink);background:var(--paper);max-width:1080px;margin:2em auto;\
      padding:0 1.5em}
      h1{font-size:1.7em;margin:0 0 .6em}h2{font-size:1.15em;margin:1.8em 0 .4em;\
      border-bottom:2px solid var(--dim);overflow-wrap:anywhere}
      p{margin:.4em 0}.broken{color:var(--broken);font-weight:700}.dim{color:var(--dim)}
      table{border-collapse:collapse;width:100%;margin:.8em 0}
      th,td{text-align:left;vertical-align:top;padding:.22em .7em .22em 0;\
      border-bottom:1px solid var(--line);overflow-wrap:anywhere}th{color:var(--dim)}
      """;

  private final Messages messages;
  private final StringBuilder out = new StringBuilder();

  private LinearizabilityPage(Messages messages) {
    this.messages = messages;
  }

  /** Creates the page in the language of these messages. */
  public static String of(List<CheckedHistory> histories, Messages messages) {
    return new LinearizabilityPage(messages).render(histories);
  }

  private String render(List<CheckedHistory> histories) {
    String title =
        histories.size() == 1
            ? messages.get(LinearizabilityMsg.PAGE_TITLE, histories.getFirst().name())
            : messages.get(LinearizabilityMsg.PAGE_TITLE_MANY, histories.size());
    out.append("<!DOCTYPE html>\n<html lang=\"")
        .append(messages.locale().toLanguageTag())
        .append("\">\n<head>\n<meta charset=\"utf-8\">\n")
        .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n")
        .append("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none';")
        .append(" style-src 'unsafe-inline'\">\n");
    appendTag("title", "", title);
    out.append("<style>\n").append(STYLE).append(ConflictSvg.STYLE).append("</style>\n</head>\n");
    out.append("<body>\n");
    appendTag("h1", "", title);
    histories.forEach(this::appendHistory);
    return out.append("</body>\n</html>\n").toString();
  }

  private void appendHistory(CheckedHistory one) {
    LinearizabilityResult result = one.result();
    HistoryConflict conflict = result.conflict();
    appendTag("h2", "", one.name());
    appendTag(
        "p",
        conflict == null ? "" : "broken",
        messages.format(ConflictFormatter.verdict(result.verdict())));
    appendTag(
        "p", "dim", messages.get(LinearizabilityMsg.COUNTS, result.operations(), result.keys()));
    if (conflict != null) {
      out.append(renderConflict(conflict, one.history().faults(), one.formatter(), messages));
    } else if (result.verdict() == Verdict.NOT_KNOWN) {
      appendTag("p", "", messages.format(one.inconclusiveReason()));
    }
  }

  /** Explains a conflict with its diagram and operations. Other pages use this section too. */
  public static String renderConflict(
      HistoryConflict conflict,
      List<ClientHistory.FaultBand> faults,
      ConflictFormatter words,
      Messages messages) {
    LinearizabilityPage page = new LinearizabilityPage(messages);
    String sentence = messages.format(words.describe(conflict));
    page.appendTag("p", "", messages.get(LinearizabilityMsg.KEY, conflict.key()) + ": " + sentence);
    ConflictLayout layout = ConflictLayout.of(conflict, faults, words, messages);
    page.out.append(ConflictSvg.of(layout, sentence));
    page.appendTag("p", "dim", messages.get(LinearizabilityMsg.LEGEND));
    page.appendTable(conflict, words);
    return page.out.toString();
  }

  private void appendTable(HistoryConflict conflict, ConflictFormatter words) {
    appendRow(
        "th",
        messages.get(LinearizabilityMsg.COLUMN_ORDER),
        messages.get(LinearizabilityMsg.COLUMN_CLIENT),
        messages.get(LinearizabilityMsg.COLUMN_OPERATION),
        messages.get(LinearizabilityMsg.COLUMN_CALLED),
        messages.get(LinearizabilityMsg.COLUMN_ANSWERED));
    for (ClientOperation operation : conflict.operations()) {
      int order = conflict.legalOrder().indexOf(operation) + 1;
      appendRow(
          "td",
          operation.equals(conflict.culprit()) ? "✗" : order == 0 ? "" : String.valueOf(order),
          operation.client(),
          messages.format(words.label(operation)),
          messages.format(words.formatTime(operation.calledMicros())),
          messages.format(words.formatEndTime(operation)));
    }
    out.append("</table>\n");
  }

  private void appendRow(String cell, String... texts) {
    out.append(cell.equals("th") ? "<table>\n<tr>" : "<tr>");
    for (String text : texts) {
      out.append('<').append(cell).append('>').append(TextEscaper.html(text));
      out.append("</").append(cell).append('>');
    }
    out.append("</tr>\n");
  }

  private void appendTag(String name, String looks, String text) {
    out.append('<').append(name);
    if (!looks.isEmpty()) {
      out.append(" class=\"").append(looks).append('"');
    }
    out.append('>').append(TextEscaper.html(text)).append("</").append(name).append(">\n");
  }
}
