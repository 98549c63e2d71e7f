package io.lifeboat.console.application.recording.report;

import io.lifeboat.console.application.recording.report.DrillReport.Entry;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.TextEscaper;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillFormatter;
import io.lifeboat.console.application.training.drill.DrillResult;
import io.lifeboat.console.application.training.drill.DrillScore;
import io.lifeboat.console.application.training.drill.Lesson;
import io.lifeboat.console.application.training.drill.TaskState;
import io.lifeboat.console.application.training.drill.TraineeNames;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.application.training.incident.OriginalTimes;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Writes the debrief of a drill, which is printed on separate pages. All text is escaped. */
final class HtmlDebrief {
  static final String STYLE =
      """
      .debrief{margin-bottom:3em;padding-bottom:2em;border-bottom:4px double #3a3a3a;\
      overflow-wrap:anywhere}
      .debrief header{display:flex;justify-content:space-between;align-items:flex-start;gap:2em}
      .debrief h1{line-height:1.2}.debrief h2{margin-top:1.3em}.debrief header p{margin:.1em 0}
      .debrief small{display:block;color:#4d4d4d;font-size:.92em}
      .debrief .who{font-size:1.25em;font-weight:600}
      .debrief .warning{color:#b34a00;font-weight:700}
      .debrief .result{flex:none;border:2px solid #3a3a3a;padding:.5em 1.2em;text-align:center}
      .debrief .result b{display:block;font-size:2.2em;line-height:1.2}
      .lesson{border-left:4px solid #8a8a8a;padding:0 0 0 .8em;margin:.7em 0;break-inside:avoid}
      .lesson.missed{border-color:#b34a00}.lesson.done{border-color:#005b91}.lesson p{margin:0}
      .debrief td:first-child{overflow-wrap:normal}.points td:first-child{white-space:nowrap}
      .points .total td{font-weight:700;border-top:2px solid #3a3a3a;border-bottom:0}
      .times{columns:2;margin-top:.4em;break-inside:avoid}
      .debrief .owner{display:none}
      .happened th+th{width:46%}.happened .strong{font-weight:600}
      .happened .good{color:#005b91}.happened .bad{color:#b34a00}
      details>summary{font-size:1.15em;font-weight:600;cursor:pointer;margin-bottom:1em}
      @media print{@page{size:A4}.debrief{border:0;margin:0;padding:0;\
      font-size:9pt;line-height:1.25}.debrief .owner{display:table-row}.debrief h2{margin-top:.9em}\
      details{break-before:page}details:not([open]){display:none}}
      """;

  /** With more rows, the longest debrief would need a third page. */
  private static final int MAX_ROWS = 28;

  /** When there are too many rows, the last kinds are left out first. */
  private static final List<DrillReport.Kind> BY_IMPORTANCE =
      List.of(
          DrillReport.Kind.MALFUNCTION,
          DrillReport.Kind.HOLD,
          DrillReport.Kind.DIAGNOSIS,
          DrillReport.Kind.ACTION,
          DrillReport.Kind.TASK,
          DrillReport.Kind.MALFUNCTION_END,
          DrillReport.Kind.OUTAGE,
          DrillReport.Kind.ALARM,
          DrillReport.Kind.ACKNOWLEDGEMENT,
          DrillReport.Kind.LEADER);

  private final DrillReport report;
  private final DrillScore score;
  private final Drill drill;
  private final Messages messages;
  private final StringBuilder out = new StringBuilder();

  private HtmlDebrief(DrillReport report, Messages messages) {
    this.report = report;
    this.score = report.result().score();
    this.drill = report.debrief().drill();
    this.messages = messages;
  }

  static String of(DrillReport report, Messages messages) {
    return new HtmlDebrief(report, messages).render();
  }

  /** The title of the page, which browsers print and suggest as the name of a PDF. */
  static String title(DrillReport report, Messages messages) {
    String names = TraineeNames.of(report.result().score().attendance());
    String drill = report.result().title().in(messages.language());
    return names.isEmpty() ? drill : names + " – " + drill;
  }

  private String render() {
    out.append("<section class=\"debrief\">\n");
    appendHeader();
    appendLessons();
    IncidentParser.of(drill).ifPresent(this::appendIncident);
    if (!drill.solution().isEmpty()) {
      out.append(tag("h2", messages.get(DrillMsg.TAB_COMMANDS)))
          .append(tag("p", messages.get(DrillMsg.COMMANDS_ABOUT)));
      report
          .debrief()
          .solution()
          .forEach(line -> out.append("<div>").append(tag("code", line)).append("</div>\n"));
    }
    appendScore();
    appendTimeline();
    report.debrief().observed().forEach(each -> out.append(tag("div", messages.format(each))));
    return out.append("</section>\n").toString();
  }

  private void appendHeader() {
    DrillResult result = report.result();
    out.append("<header><div>\n").append(tag("small", messages.get(ReportMsg.DEBRIEF)));
    out.append(tag("h1", drill.title().in(messages.language())));
    String names = TraineeNames.of(score.attendance());
    if (!names.isEmpty()) {
      out.append(tag("p", "who", names));
    }
    String facts =
        messages.get(
            ReportMsg.DEBRIEF_FACTS,
            ElapsedTimeFormatter.minutes(result.durationMicros()),
            String.valueOf(score.seed()),
            score.drill());
    out.append(tag("p", result.date().isEmpty() ? facts : result.date() + " · " + facts));
    out.append(
        score.end() == null
            ? tag("p", "warning", messages.get(ReportMsg.DEBRIEF_UNFINISHED))
            : tag("p", messages.format(DrillFormatter.endReason(score.end()))));
    if (score.end() != null) {
      out.append(tag("p", "who", messages.format(DrillFormatter.verdict(score))));
    }
    if (result.hasGaps()) {
      out.append(tag("p", "warning", messages.get(ReportMsg.DEBRIEF_GAPS)));
    }
    out.append("</div><div class=\"result\">");
    out.append(
        tag(
            "small",
            messages.get(
                score.attendance().isTeam()
                    ? ReportMsg.DEBRIEF_TEAM_SCORE
                    : ReportMsg.DEBRIEF_SCORE)));
    out.append(tag("b", messages.get(ResultMsg.SCORE_PERCENT, score.percent())));
    out.append(tag("span", points(score.points(), score.of()))).append("</div></header>\n");
  }

  private void appendLessons() {
    List<Lesson> lessons = Lesson.of(report.debrief());
    boolean lostPoints = lessons.stream().anyMatch(each -> each.kind() == Lesson.Kind.MISSED);
    out.append(
        tag(
            "h2",
            messages.get(lostPoints ? ReportMsg.DEBRIEF_IMPROVE : ReportMsg.DEBRIEF_REMEMBER)));
    for (Lesson lesson : lessons) {
      out.append("<div class=\"lesson ")
          .append(lesson.kind().name().toLowerCase(Locale.ROOT))
          .append("\">");
      out.append(tag("b", messages.format(lesson.heading())));
      out.append(tag("p", messages.format(lesson.words().apply(messages.language()))));
      if (lesson.kind() == Lesson.Kind.RULE) {
        out.append(tag("small", drill.rule().section()));
      }
      out.append("</div>\n");
    }
  }

  private void appendIncident(Incident incident) {
    out.append(tag("h2", messages.get(IncidentMsg.TAB)))
        .append(tag("small", messages.format(incident.origin())));
    for (Incident.Section section : incident.story()) {
      out.append("<p>").append(tag("b", messages.get(section.heading()))).append(" · ");
      out.append(TextEscaper.html(section.words().in(messages.language()))).append("</p>\n");
    }
    out.append(tag("small", incident.source().title() + " · " + incident.source().url()));
  }

  private void appendScore() {
    out.append(tag("h2", messages.get(ReportMsg.DEBRIEF_SCORE)))
        .append("<table class=\"points\">\n");
    for (DrillScore.Line line : score.lines()) {
      out.append("<tr>").append(tag("td", messages.format(DrillFormatter.lineTitle(line, drill))));
      out.append("<td>");
      String why = messages.format(line.why().capitalised());
      report.debrief().tasks().stream()
          .filter(
              each ->
                  line.kind() == DrillScore.Kind.TASK && each.task().id().equals(line.subject()))
          .findFirst()
          .ifPresentOrElse(task -> appendTask(task, why), () -> out.append(TextEscaper.html(why)));
      out.append("</td>")
          .append(tag("td", "n", points(line.points(), line.of())))
          .append("</tr>\n");
    }
    out.append("<tr class=\"total\">").append(tag("td", messages.get(ReportMsg.DEBRIEF_TOTAL)));
    out.append("<td></td>").append(tag("td", "n", points(score.points(), score.of())));
    out.append("</tr>\n</table>\n<div class=\"times\">");
    OriginalTimes.withComparison(drill, score.times())
        .forEach(line -> out.append(tag("small", messages.format(line))));
    out.append("</div>\n");
  }

  /** The lessons cover only the two costliest lines, so each missed task has its advice here. */
  private void appendTask(TaskState task, String why) {
    out.append(TextEscaper.html(task.task().cue().words().in(messages.language())));
    out.append(tag("small", why));
    if (task.stage() == TaskState.Stage.MISSED) {
      out.append(tag("small", task.task().notMet().in(messages.language())));
    }
  }

  private void appendTimeline() {
    out.append("<div class=\"timeline\">")
        .append(tag("h2", messages.get(ReportMsg.DEBRIEF_HAPPENED)));
    // The head is repeated on the second page, which must not get mixed up in a class.
    out.append("<table class=\"happened\">\n<thead><tr class=\"owner\"><td colspan=\"3\">");
    out.append(tag("small", title(report, messages))).append("</td></tr><tr>");
    out.append(tag("th", messages.get(ReportMsg.COLUMN_AT)));
    out.append(tag("th", messages.get(DrillMsg.BAND_TRUTH)));
    out.append(tag("th", messages.get(DrillMsg.BAND_SEEN))).append("</tr></thead>\n");
    report.timeline().stream()
        .sorted(Comparator.comparingInt(entry -> BY_IMPORTANCE.indexOf(entry.kind())))
        .limit(MAX_ROWS)
        .sorted(Comparator.comparingLong(Entry::atMicros))
        .forEach(this::appendEntry);
    int omitted = report.timeline().size() - MAX_ROWS;
    out.append("</table>\n").append(tag("small", messages.get(ReportMsg.DEBRIEF_CLOCK)));
    if (omitted > 0) {
      out.append(tag("small", messages.get(ReportMsg.DEBRIEF_LEFT_OUT, omitted)));
    }
    out.append("</div>\n");
  }

  private void appendEntry(Entry entry) {
    Boolean good = entry.good();
    String style = entry.kind() == DrillReport.Kind.MALFUNCTION ? "strong" : "";
    if (good != null) {
      style = good ? "strong good" : "strong bad";
    }
    String cell = tag("td", style, messages.format(entry.text()));
    out.append("<tr>").append(tag("td", "t", ElapsedTimeFormatter.minutes(entry.elapsedMicros())));
    out.append(entry.kind().isSeen() ? "<td></td>" + cell : cell + "<td></td>").append("</tr>\n");
  }

  private String points(int points, int of) {
    return messages.get(of == 0 ? DrillMsg.POINTS : DrillMsg.POINTS_OF, points, of);
  }

  private static String tag(String name, String text) {
    return tag(name, "", text);
  }

  private static String tag(String name, String style, String text) {
    String start = style.isEmpty() ? name : name + " class=\"" + style + "\"";
    return "<" + start + ">" + TextEscaper.html(text) + "</" + name + ">";
  }
}
