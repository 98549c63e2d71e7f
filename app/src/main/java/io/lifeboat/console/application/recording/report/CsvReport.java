package io.lifeboat.console.application.recording.report;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.recording.report.RunReport.RaisedAlarm;
import io.lifeboat.console.application.recording.report.RunReport.Repair;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.CsvWriter;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes everything in a report that has a time as one table. */
final class CsvReport {
  private static final double MICROS_PER_MS = 1_000;

  private final ReportFormatter formatter;
  private final List<Line> lines = new ArrayList<>();

  private record Line(
      long atMicros, String kind, String nodes, @Nullable Double tookMs, String text) {}

  private CsvReport(Messages messages) {
    formatter = new ReportFormatter(messages);
  }

  static String of(RunReport report, Messages messages, CsvSeparator separator) {
    CsvWriter csv = new CsvWriter(separator);
    csv.addRow("at_ms", "kind", "nodes", "took_ms", "text");
    for (Line line : new CsvReport(messages).collectLines(report)) {
      csv.addRow(line.atMicros / MICROS_PER_MS, line.kind, line.nodes, line.tookMs, line.text);
    }
    return csv.toString();
  }

  private List<Line> collectLines(RunReport report) {
    for (ClusterEvent one : report.eventLog().events()) {
      String nodes = String.join(" ", one.nodes().stream().map(Object::toString).sorted().toList());
      add(one.atMicros(), kebabCase(one.category()), nodes, null, formatter.format(one.title()));
    }
    for (Failover one : report.failovers()) {
      String lost = one.lost().toString();
      add(
          one.startedAtMicros(),
          "failover",
          lost,
          one.firstClientSuccessMs(),
          formatter.leaders(one));
    }
    for (RaisedAlarm one : report.alarms()) {
      String text = formatter.format(one.title());
      add(one.raisedMicros(), "alarm-response", one.alarm().subject().id(), one.responseMs(), text);
    }
    for (Repair one : report.repairs()) {
      String kind = "repair-" + kebabCase(one.phase());
      Double tookMs = ReportFormatter.elapsedMs(one.startedMicros(), one.endedMicros());
      add(one.endedMicros(), kind, one.node().toString(), tookMs, formatter.repair(one.kind()));
    }
    if (report.drill() != null) {
      addDrill(report.drill());
    }
    lines.sort(Comparator.comparingLong(Line::atMicros));
    return lines;
  }

  /** Who and what at the start of the drill, its timeline, and the result at its end. */
  private void addDrill(DrillReport drill) {
    DrillResult result = drill.result();
    DrillScore score = result.score();
    long from = drill.debrief().fromMicros();
    long to = drill.debrief().toMicros();
    String title =
        formatter.get(
            ResultMsg.SCORE_HEAD, result.title(), score.drill(), String.valueOf(score.seed()));
    add(from, "drill", "", result.durationMicros() / MICROS_PER_MS, title);
    add(from, "drill-date", result.date());
    for (String name : score.attendance().trainees()) {
      add(from, "drill-trainee", PlainLine.of(name).strip());
    }
    for (DrillReport.Entry one : drill.timeline()) {
      add(one.atMicros(), "drill-" + kebabCase(one.kind()), formatter.format(one.text()));
    }
    add(to, "drill-end", formatter.format(DrillFormatter.endReason(score.end())));
    if (result.hasGaps()) {
      add(to, "drill-gaps", formatter.get(ReportMsg.DEBRIEF_GAPS));
    }
    for (DrillScore.Line line : score.lines()) {
      Text points = ReportFormatter.points(line.points(), line.of());
      Text rated = Text.of(ReportMsg.DEBRIEF_RATED, points, line.why());
      Text name = DrillFormatter.lineTitle(line);
      add(to, "drill-score-line", formatter.get(DrillMsg.LESSON_LINE, name, rated));
    }
    String total = formatter.format(DrillFormatter.total(score));
    add(to, score.attendance().isTeam() ? "drill-team-score" : "drill-score", total);
    for (Lesson lesson : Lesson.of(drill.debrief())) {
      String text =
          formatter.get(DrillMsg.LESSON_LINE, lesson.heading(), formatter.describe(lesson));
      add(to, "drill-lesson", text);
    }
  }

  private void add(long atMicros, String kind, String text) {
    add(atMicros, kind, "", null, text);
  }

  private void add(long atMicros, String kind, String nodes, @Nullable Double tookMs, String text) {
    lines.add(new Line(atMicros, kind, nodes, tookMs, text));
  }
}
