package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.recording.linearizability.ClientHistory;
import io.lifeboat.console.application.recording.linearizability.ConflictSvg;
import io.lifeboat.console.application.recording.linearizability.LinearizabilityPage;
import io.lifeboat.console.application.recording.report.RunReport.RaisedAlarm;
import io.lifeboat.console.application.recording.report.RunReport.Repair;
import io.lifeboat.console.application.recording.report.RunReport.SubmittedCommand;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SafetyView.PropertyResult;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.state.narration.FailoverCauseFormatter;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.TextEscaper;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Writes a report as a self-contained HTML page without scripts, which can be printed. All text
 * from the recording is escaped.
 */
public final class HtmlReport {
  private static final String STYLE =
      """
      body{font:15px/1.5 "Source Sans 3","Segoe UI",Roboto,"Noto Sans CJK SC","Microsoft YaHei",\
      sans-serif;color:#1c1c1c;background:#fff;max-width:1080px;margin:2em auto;padding:0 1.5em}
      h1{font-size:1.7em;margin:0 0 .1em}h2{font-size:1.15em;margin:1.8em 0 .4em;\
      border-bottom:2px solid #3a3a3a}
      p{margin:.4em 0}.name{color:#4d4d4d;margin:0 0 1em}.summary{font-size:1.08em;max-width:46em}
      table{border-collapse:collapse;width:100%;margin:.4em 0}
      th,td{text-align:left;vertical-align:top;padding:.22em .7em .22em 0;\
      border-bottom:1px solid #d4d4d4}
      th{font-weight:600;color:#4d4d4d}td.n,th.n{text-align:right;\
      font-variant-numeric:tabular-nums;white-space:nowrap}
      td.t{font-variant-numeric:tabular-nums;white-space:nowrap;color:#4d4d4d}
      table.facts{width:auto}table.facts th{padding-right:1.5em}
      tr.abnormal td{font-weight:600}tr.abnormal td:last-child::before{content:"▲ ";color:#b34a00}
      tr.notice td:last-child::before{content:"◆ ";color:#005b91}
      .broken{color:#b34a00;font-weight:700}
      svg{width:100%;height:auto;display:block}svg text{font-size:11px;fill:#1c1c1c}
      svg .time{fill:#4d4d4d;text-anchor:middle}svg .lane{font-size:12px;font-weight:600}
      .tick{stroke:#dcdcdc}.hatch{stroke:#1c1c1c;stroke-width:1.4}
      .follower{fill:#d9d9d9}.leader{fill:#4d4d4d}.candidate{fill:#fff;stroke:#1c1c1c;\
      stroke-dasharray:3 2}
      .stale{fill:url(#hatch);stroke:#d55e00;stroke-width:2}.down{fill:#fff;stroke:#1c1c1c}
      svg .onDark{fill:#fff;font-weight:600}
      .cut{fill:#d55e00}.partly{fill:#f0b384}
      .served{fill:#d9d9d9}.idle,.paused{fill:#f4f4f4}.refused{fill:url(#hatch);stroke:#0072b2;\
      stroke-width:1.5}
      .unavailable{fill:#d55e00;stroke:#1c1c1c}.fault{fill:#cfe5f2;stroke:#0072b2;stroke-width:1.5}
      .legend{display:flex;flex-wrap:wrap;gap:.2em 1.2em;margin:.5em 0;color:#4d4d4d;font-size:.92em}
      .legend svg{display:inline-block;width:26px;height:14px;vertical-align:-2px;margin-right:.3em}
      footer{margin:2.5em 0 1em;color:#4d4d4d;font-size:.9em}
      @media print{body{font-size:10.5pt;margin:0;max-width:none;padding:0}h2{break-after:avoid}\
      tr,svg{break-inside:avoid}rect,tr.abnormal td{print-color-adjust:exact;\
      -webkit-print-color-adjust:exact}@page{margin:16mm}}
      """;

  private final ReportFormatter words;
  private final Messages messages;
  private final StringBuilder out = new StringBuilder();

  private HtmlReport(Messages messages) {
    this.messages = messages;
    this.words = new ReportFormatter(messages);
  }

  /** Creates the page in the language of these messages. */
  public static String of(RunReport report, Messages messages) {
    return new HtmlReport(messages).render(report);
  }

  private String render(RunReport report) {
    String title = report.title().isEmpty() ? words.get(ReportMsg.TITLE) : report.title();
    out.append("<!DOCTYPE html>\n<html lang=\"").append(words.language()).append("\">\n<head>\n");
    out.append("<meta charset=\"utf-8\">\n");
    out.append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    out.append(
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src"
            + " 'unsafe-inline'\">\n");
    DrillReport drill = report.drill();
    appendTag(
        "title",
        drill == null ? title + " – " + report.name() : HtmlDebrief.title(drill, messages));
    out.append("<style>\n").append(STYLE).append(drill == null ? "" : HtmlDebrief.STYLE);
    out.append("</style>\n</head>\n<body>\n");
    if (drill != null) {
      // Folded, the full report is not printed.
      out.append(HtmlDebrief.of(drill, messages)).append("<details>");
      appendTag("summary", words.get(ReportMsg.DEBRIEF_FULL));
    }
    appendTag("h1", title);
    out.append("<p class=\"name\">").append(TextEscaper.html(report.name())).append("</p>\n");
    out.append("<p class=\"summary\">")
        .append(TextEscaper.html(String.join(separator(), words.summary(report))))
        .append("</p>\n");
    appendOverview(report);
    appendTimeline(report);
    appendFailovers(report.failovers());
    appendService(report);
    appendAlarms(report.alarms());
    appendRepairs(report.repairs());
    appendCommands(report.deeds());
    appendSafety(report.last().safety().judgements());
    appendConflict(report.last());
    appendNotes(report.notes());
    appendEvents(report);
    out.append("<footer>")
        .append(TextEscaper.html(words.get(ReportMsg.FOOT, report.name())))
        .append(drill == null ? "</footer>\n" : "</footer></details>\n")
        .append("</body>\n</html>\n");
    return out.toString();
  }

  private String separator() {
    return words.language().startsWith("zh") ? "" : " ";
  }

  private void appendOverview(RunReport report) {
    out.append("<table class=\"facts\">\n");
    appendProperty(
        ReportMsg.STARTED,
        report.startedAt() == null ? words.get(ReportMsg.NOT_TOLD) : report.startedAt().toString());
    appendProperty(ReportMsg.LENGTH, ReportFormatter.timestamp(report.lengthMicros()));
    appendProperty(ReportMsg.CLUSTER, words.cluster(report));
    appendProperty(ReportMsg.FACTS, words.factCount(report));
    appendProperty(ReportMsg.STATE, words.state(report));
    out.append("</table>\n");
  }

  private void appendProperty(ReportMsg name, String value) {
    out.append("<tr><th>")
        .append(TextEscaper.html(words.get(name)))
        .append("</th><td>")
        .append(TextEscaper.html(value))
        .append("</td></tr>\n");
  }

  private void appendTimeline(RunReport report) {
    appendHeading(ReportMsg.TIMELINE);
    out.append(new TimelineSvg(words, report).draw());
    out.append("<div class=\"legend\">");
    appendLegend("leader", ReportMsg.LEGEND_LEADER);
    appendLegend("follower", ReportMsg.LEGEND_FOLLOWER);
    appendLegend("candidate", ReportMsg.LEGEND_CANDIDATE);
    appendLegend("down", ReportMsg.LEGEND_DOWN);
    appendLegend("cut", ReportMsg.LEGEND_CUT);
    appendLegend("served", ReportMsg.LEGEND_SERVED);
    appendLegend("unavailable", ReportMsg.LEGEND_UNAVAILABLE);
    appendLegend("refused", ReportMsg.LEGEND_REFUSED);
    appendLegend("fault", ReportMsg.LEGEND_FAULT);
    out.append("</div>\n");
  }

  private void appendLegend(String shape, ReportMsg name) {
    int top = shape.equals("cut") ? 8 : 1;
    int height = shape.equals("cut") ? 4 : 12;
    out.append(
        String.format(
            Locale.ROOT,
            "<span><svg viewBox=\"0 0 26 14\"><rect class=\"%s\" x=\"1\" y=\"%d\" width=\"24\""
                + " height=\"%d\"/></svg>%s</span>",
            shape,
            top,
            height,
            TextEscaper.html(words.get(name))));
  }

  private void appendFailovers(List<Failover> all) {
    appendHeading(ReportMsg.FAILOVERS);
    if (appendNoticeIfEmpty(all, ReportMsg.FAILOVERS_NONE)) {
      return;
    }
    startTable(
        3,
        ReportMsg.COLUMN_AT,
        ReportMsg.COLUMN_CAUSE,
        ReportMsg.COLUMN_LEADER,
        ReportMsg.COLUMN_DETECTED,
        ReportMsg.COLUMN_ELECTED,
        ReportMsg.COLUMN_COMMIT,
        ReportMsg.COLUMN_CLIENT);
    for (Failover one : all) {
      appendRow(
          "",
          3,
          ReportFormatter.timestamp(one.startedAtMicros()),
          words.format(
              io.lifeboat.console.application.text.Text.of(
                  FailoverCauseFormatter.cause(one.cause()))),
          words.leaders(one),
          words.ms(one.detectedMs()),
          words.ms(one.electedMs()),
          words.ms(one.firstCommitMs()),
          words.ms(one.firstClientSuccessMs()));
    }
    out.append("</table>\n");
  }

  private void appendService(RunReport report) {
    appendHeading(ReportMsg.SERVICE);
    words.service(report.service()).forEach(line -> appendTag("p", line));
  }

  private void appendAlarms(List<RaisedAlarm> all) {
    appendHeading(ReportMsg.ALARMS);
    if (appendNoticeIfEmpty(all, ReportMsg.ALARMS_NONE)) {
      return;
    }
    startTable(
        3,
        ReportMsg.COLUMN_RAISED,
        ReportMsg.COLUMN_PRIORITY,
        ReportMsg.COLUMN_ALARM,
        ReportMsg.COLUMN_ACKNOWLEDGED,
        ReportMsg.COLUMN_RESPONSE,
        ReportMsg.COLUMN_CLEARED);
    for (RaisedAlarm one : all) {
      appendRow(
          "",
          3,
          ReportFormatter.timestamp(one.raisedMicros()),
          words.format(one.alarm().kind().priority().label()),
          words.format(one.title()),
          ReportFormatter.timestamp(one.acknowledgedMicros()),
          words.seconds(one.responseMs()),
          ReportFormatter.timestamp(one.clearedMicros()));
    }
    out.append("</table>\n");
  }

  private void appendRepairs(List<Repair> all) {
    appendHeading(ReportMsg.REPAIRS);
    if (appendNoticeIfEmpty(all, ReportMsg.REPAIRS_NONE)) {
      return;
    }
    startTable(
        4,
        ReportMsg.COLUMN_AT,
        ReportMsg.COLUMN_NODE,
        ReportMsg.COLUMN_REPAIR,
        ReportMsg.COLUMN_RESULT,
        ReportMsg.COLUMN_TOOK,
        ReportMsg.COLUMN_SINCE_FOUND);
    for (Repair one : all) {
      appendRow(
          "",
          4,
          ReportFormatter.timestamp(one.endedMicros()),
          one.node().toString(),
          words.repair(one.kind()),
          words.result(one.phase()),
          words.ms(ReportFormatter.elapsedMs(one.startedMicros(), one.endedMicros())),
          words.ms(ReportFormatter.elapsedMs(one.foundMicros(), one.endedMicros())));
    }
    out.append("</table>\n");
  }

  private void appendCommands(List<SubmittedCommand> all) {
    appendHeading(ReportMsg.DEEDS);
    if (appendNoticeIfEmpty(all, ReportMsg.DEEDS_NONE)) {
      return;
    }
    startTable(
        9,
        ReportMsg.COLUMN_AT,
        ReportMsg.COLUMN_WHO,
        ReportMsg.COLUMN_WHAT,
        ReportMsg.COLUMN_OUTCOME);
    for (SubmittedCommand one : all) {
      appendRow(
          "",
          9,
          ReportFormatter.timestamp(one.atMicros()),
          words.actorName(one.by()),
          words.describeCommand(one),
          words.outcome(one));
    }
    out.append("</table>\n");
  }

  private void appendSafety(List<PropertyResult> all) {
    appendHeading(ReportMsg.SAFETY);
    startTable(9, ReportMsg.COLUMN_PROPERTY, ReportMsg.COLUMN_VERDICT, ReportMsg.COLUMN_EVIDENCE);
    for (PropertyResult one : all) {
      String name = one.brokenAtMicros() == null ? "" : "broken";
      appendRow(name, 9, words.property(one), words.verdict(one), words.format(one.evidence()));
    }
    out.append("</table>\n");
  }

  /** Explains why the client operations have no legal order, with the faults at that time. */
  private void appendConflict(ConsoleState last) {
    HistoryConflict conflict = last.safety().conflict();
    if (conflict == null) {
      return;
    }
    out.append("<style>").append(ConflictSvg.STYLE).append("</style>\n");
    out.append(
        LinearizabilityPage.renderConflict(
            conflict,
            ClientHistory.faults(last.timeline()),
            new ConflictFormatter(true),
            messages));
  }

  private void appendNotes(List<SideNote> all) {
    if (all.isEmpty()) {
      return;
    }
    appendHeading(ReportMsg.NOTES);
    out.append("<table>\n");
    all.forEach(one -> appendRow("", 9, ReportFormatter.timestamp(one.atMicros()), one.text()));
    out.append("</table>\n");
  }

  private void appendEvents(RunReport report) {
    appendHeading(ReportMsg.STORY);
    startTable(9, ReportMsg.COLUMN_AT, ReportMsg.COLUMN_SENTENCE);
    for (ClusterEvent one : report.occurrences()) {
      String weight =
          switch (one.weight()) {
            case NORMAL -> "";
            case NOTICE -> "notice";
            case ABNORMAL -> "abnormal";
          };
      appendRow(weight, 9, ReportFormatter.timestamp(one.atMicros()), words.format(one.title()));
    }
    out.append("</table>\n");
    if (report.occurrencesLeftOut() > 0) {
      appendTag("p", words.get(ReportMsg.STORY_LEFT_OUT, report.occurrencesLeftOut()));
    }
  }

  // Markup

  private void appendHeading(ReportMsg key) {
    appendTag("h2", words.get(key));
  }

  private boolean appendNoticeIfEmpty(List<?> all, ReportMsg none) {
    if (all.isEmpty()) {
      appendTag("p", words.get(none));
    }
    return all.isEmpty();
  }

  /** Starts a table. Columns from this number on contain figures. */
  private void startTable(int figures, ReportMsg... columns) {
    out.append("<table>\n<tr>");
    for (int i = 0; i < columns.length; i++) {
      out.append(i >= figures ? "<th class=\"n\">" : "<th>")
          .append(TextEscaper.html(words.get(columns[i])))
          .append("</th>");
    }
    out.append("</tr>\n");
  }

  private void appendRow(String name, int figures, String... cells) {
    out.append(name.isEmpty() ? "<tr>" : "<tr class=\"" + name + "\">");
    out.append("<td class=\"t\">").append(TextEscaper.html(cells[0])).append("</td>");
    out.append(
        Arrays.stream(cells, 1, Math.min(figures, cells.length))
            .map(cell -> "<td>" + TextEscaper.html(cell) + "</td>")
            .collect(Collectors.joining()));
    if (figures < cells.length) {
      out.append(
          Arrays.stream(cells, figures, cells.length)
              .map(cell -> "<td class=\"n\">" + TextEscaper.html(cell) + "</td>")
              .collect(Collectors.joining()));
    }
    out.append("</tr>\n");
  }

  private void appendTag(String name, String text) {
    out.append('<').append(name).append('>').append(TextEscaper.html(text));
    out.append("</").append(name).append(">\n");
  }
}
