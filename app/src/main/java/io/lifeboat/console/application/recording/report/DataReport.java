package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.recording.report.RunReport.RaisedAlarm;
import io.lifeboat.console.application.recording.report.RunReport.Repair;
import io.lifeboat.console.application.recording.report.RunReport.SubmittedCommand;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.SafetyView.PropertyResult;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.TextEscaper;
import io.lifeboat.console.application.training.drill.DrillFormatter;
import io.lifeboat.console.application.training.drill.DrillResult;
import io.lifeboat.console.application.training.drill.DrillScore;
import io.lifeboat.console.application.training.drill.Lesson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a report as data, with stable English names and sentences in the requested language. */
public final class DataReport {
  private static final int VERSION = 1;
  private static final double MICROS_PER_MS = 1_000;

  private final ReportFormatter words;
  private final Messages messages;

  private DataReport(Messages messages) {
    this.messages = messages;
    this.words = new ReportFormatter(messages);
  }

  /** The whole report as a JSON document. */
  public static String toJson(RunReport report, Messages messages) {
    return JsonMappers.INDENTED.writeValueAsString(new DataReport(messages).toTree(report)) + "\n";
  }

  /** A table of everything that has a time, with a header. */
  public static String toCsv(RunReport report, Messages messages, CsvSeparator separator) {
    return new DataReport(messages).renderTable(report, separator);
  }

  private Map<String, @Nullable Object> toTree(RunReport report) {
    Map<String, @Nullable Object> tree = new LinkedHashMap<>();
    tree.put("lifeboatReport", VERSION);
    tree.put("recording", report.name());
    tree.put("title", report.title());
    tree.put("startedAt", report.startedAt() == null ? null : report.startedAt().toString());
    tree.put("lengthMs", ms(report.lengthMicros()));
    tree.put("nodes", report.nodes().stream().map(Object::toString).toList());
    if (!report.last().run().engine().isImplied()) {
      tree.put("engine", report.last().run().engine().word());
    }
    tree.put("electionTimeoutMs", report.last().electionTimeoutMs());
    tree.put("heartbeatMs", report.last().heartbeatMs());
    tree.put("seed", report.last().seed());
    tree.put("facts", report.facts());
    tree.put("factsMissing", report.missing());
    tree.put("end", kebabCaseName(report.end()));
    tree.put("damage", damage(report.damage()));
    if (report.drill() != null) {
      tree.put("drill", drill(report.drill()));
    }
    tree.put("summary", words.summary(report));
    tree.put("service", report.service());
    tree.put("servedShare", nullIfNaN(report.service().servedShare()));
    tree.put("availability", nullIfNaN(report.service().availability()));
    tree.put("failovers", report.failovers().stream().map(DataReport::failover).toList());
    tree.put("alarms", report.alarms().stream().map(this::alarm).toList());
    tree.put("repairs", report.repairs().stream().map(DataReport::repair).toList());
    tree.put("commands", report.deeds().stream().map(this::command).toList());
    tree.put("safety", report.last().safety().judgements().stream().map(this::verdict).toList());
    tree.put("notes", report.notes().stream().map(DataReport::note).toList());
    if (report.notesProblem() != null) {
      tree.put("notesAreRead", false);
    }
    tree.put("occurrences", report.occurrences().stream().map(this::event).toList());
    tree.put("occurrencesLeftOut", report.occurrencesLeftOut());
    return tree;
  }

  private Object drill(DrillReport drill) {
    Map<String, @Nullable Object> fields = drill.result().toFields(messages);
    fields.put("atMs", ms(drill.debrief().fromMicros()));
    fields.put("timeline", drill.timeline().stream().map(this::drillEntry).toList());
    fields.put("lessons", Lesson.of(drill.debrief()).stream().map(this::lesson).toList());
    return fields;
  }

  private Object drillEntry(DrillReport.Entry one) {
    return fields(
        "atMs",
        ms(one.atMicros()),
        "elapsedMs",
        ms(one.elapsedMicros()),
        "kind",
        kebabCaseName(one.kind()),
        "text",
        words.format(one.text()),
        "good",
        one.good());
  }

  private Object lesson(Lesson one) {
    return fields(
        "kind",
        kebabCaseName(one.kind()),
        "heading",
        words.format(one.heading()),
        "text",
        describe(one));
  }

  private String describe(Lesson lesson) {
    return words.format(lesson.words().apply(messages.language()));
  }

  private static @Nullable Object damage(@Nullable Damage damage) {
    return damage == null
        ? null
        : fields("line", damage.line(), "column", damage.column(), "message", damage.message());
  }

  private static Object failover(Failover one) {
    return fields(
        "atMs",
        ms(one.startedAtMicros()),
        "cause",
        kebabCaseName(one.cause()),
        "lost",
        one.lost().toString(),
        "lostTerm",
        one.lostTerm(),
        "leader",
        one.leader() == null ? null : one.leader().toString(),
        "term",
        one.term(),
        "detectedMs",
        one.detectedMs(),
        "electedMs",
        one.electedMs(),
        "firstCommitMs",
        one.firstCommitMs(),
        "firstClientSuccessMs",
        one.firstClientSuccessMs());
  }

  private Object alarm(RaisedAlarm one) {
    return fields(
        "alarm",
        one.alarm().id(),
        "priority",
        kebabCaseName(one.alarm().kind().priority()),
        "text",
        words.format(one.title()),
        "raisedMs",
        ms(one.raisedMicros()),
        "acknowledgedMs",
        ms(one.acknowledgedMicros()),
        "responseMs",
        one.responseMs(),
        "clearedMs",
        ms(one.clearedMicros()));
  }

  private static Object repair(Repair one) {
    return fields(
        "node",
        one.node().toString(),
        "repair",
        kebabCaseName(one.kind()),
        "result",
        kebabCaseName(one.phase()),
        "startedMs",
        ms(one.startedMicros()),
        "endedMs",
        ms(one.endedMicros()),
        "foundMs",
        ms(one.foundMicros()));
  }

  private Object command(SubmittedCommand one) {
    return fields(
        "id",
        one.id(),
        "atMs",
        ms(one.atMicros()),
        "by",
        kebabCaseName(one.by()),
        "text",
        words.describeCommand(one),
        "outcome",
        one.outcome() == null
            ? null
            : one.outcome().getClass().getSimpleName().toLowerCase(Locale.ROOT),
        "detail",
        one.outcome() == null ? "" : one.outcome().detail(),
        "completedMs",
        ms(one.completedMicros()));
  }

  private Object verdict(PropertyResult one) {
    return fields(
        "property",
        kebabCaseName(one.property()),
        "verdict",
        kebabCaseName(one.verdict()),
        "text",
        words.format(one.evidence()));
  }

  private static Object note(SideNote one) {
    return fields("atMs", ms(one.atMicros()), "text", one.text(), "bookmark", one.bookmark());
  }

  private Object event(ClusterEvent one) {
    return fields(
        "sequence",
        one.sequence(),
        "atMs",
        ms(one.atMicros()),
        "category",
        kebabCaseName(one.category()),
        "weight",
        kebabCaseName(one.weight()),
        "nodes",
        one.nodes().stream().map(Object::toString).sorted().toList(),
        "text",
        words.format(one.title()));
  }

  // CSV

  private record Line(
      long atMicros, String kind, String nodes, @Nullable Double took, String text) {
    String toRow(CsvSeparator separator) {
      return separator.row(
          Stream.of(
              separator.decimal(atMicros / MICROS_PER_MS),
              TextEscaper.csv(kind),
              TextEscaper.csv(nodes),
              took == null ? "" : separator.decimal(took),
              TextEscaper.csv(text)));
    }
  }

  private String renderTable(RunReport report, CsvSeparator separator) {
    List<Line> lines = new ArrayList<>();
    for (ClusterEvent one : report.occurrences()) {
      String nodes = String.join(" ", one.nodes().stream().map(Object::toString).sorted().toList());
      addLine(
          lines,
          one.atMicros(),
          kebabCaseName(one.category()),
          nodes,
          null,
          words.format(one.title()));
    }
    for (Failover one : report.failovers()) {
      addLine(
          lines,
          one.startedAtMicros(),
          "failover",
          one.lost().toString(),
          one.firstClientSuccessMs(),
          words.leaders(one));
    }
    for (RaisedAlarm one : report.alarms()) {
      addLine(
          lines,
          one.raisedMicros(),
          "alarm-response",
          one.alarm().subject().id(),
          one.responseMs(),
          words.format(one.title()));
    }
    for (Repair one : report.repairs()) {
      addLine(
          lines,
          one.endedMicros(),
          "repair-" + kebabCaseName(one.phase()),
          one.node().toString(),
          ReportFormatter.elapsedMs(one.startedMicros(), one.endedMicros()),
          words.repair(one.kind()));
    }
    if (report.drill() != null) {
      addDrill(lines, report.drill());
    }
    lines.sort(java.util.Comparator.comparingLong(Line::atMicros));
    StringBuilder out =
        new StringBuilder(
            separator.row(
                Stream.of("at_ms", "kind", "nodes", "took_ms", "text").map(TextEscaper::csv)));
    for (Line line : lines) {
      out.append(line.toRow(separator));
    }
    return out.toString();
  }

  /** Who and what at the start of the drill, its timeline, and the result at its end. */
  private void addDrill(List<Line> lines, DrillReport drill) {
    DrillResult result = drill.result();
    DrillScore score = result.score();
    long from = drill.debrief().fromMicros();
    long to = drill.debrief().toMicros();
    String title =
        words.get(
            ResultMsg.SCORE_HEAD, result.title(), score.drill(), String.valueOf(score.seed()));
    addLine(lines, from, "drill", "", result.durationMicros() / MICROS_PER_MS, title);
    addLine(lines, from, "drill-date", "", null, result.date());
    for (String name : score.attendance().trainees()) {
      addLine(lines, from, "drill-trainee", "", null, PlainLine.of(name).strip());
    }
    for (DrillReport.Entry one : drill.timeline()) {
      addLine(
          lines,
          one.atMicros(),
          "drill-" + kebabCaseName(one.kind()),
          "",
          null,
          words.format(one.text()));
    }
    addLine(lines, to, "drill-end", "", null, words.format(DrillFormatter.endReason(score.end())));
    if (result.hasGaps()) {
      addLine(lines, to, "drill-gaps", "", null, words.get(ReportMsg.DEBRIEF_GAPS));
    }
    for (DrillScore.Line line : score.lines()) {
      Text points =
          Text.of(line.of() == 0 ? DrillMsg.POINTS : DrillMsg.POINTS_OF, line.points(), line.of());
      Text rated = Text.of(ReportMsg.DEBRIEF_RATED, points, line.why());
      addLine(
          lines,
          to,
          "drill-score-line",
          "",
          null,
          words.get(DrillMsg.LESSON_LINE, DrillFormatter.lineTitle(line), rated));
    }
    String total = words.get(DrillMsg.DEBRIEF_TOTAL, score.points(), score.of(), score.percent());
    addLine(
        lines,
        to,
        score.attendance().isTeam() ? "drill-team-score" : "drill-score",
        "",
        null,
        total);
    for (Lesson lesson : Lesson.of(drill.debrief())) {
      addLine(
          lines,
          to,
          "drill-lesson",
          "",
          null,
          words.get(DrillMsg.LESSON_LINE, lesson.heading(), describe(lesson)));
    }
  }

  private static void addLine(
      List<Line> lines, long at, String kind, String nodes, @Nullable Double took, String text) {
    lines.add(new Line(at, kind, nodes, took, text));
  }

  private static Map<String, @Nullable Object> fields(@Nullable Object... namesAndValues) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return fields;
  }

  private static double ms(long micros) {
    return micros / MICROS_PER_MS;
  }

  private static @Nullable Double ms(@Nullable Long micros) {
    return micros == null ? null : (Double) ms(micros.longValue());
  }

  private static @Nullable Double nullIfNaN(double value) {
    return Double.isNaN(value) ? null : (Double) value;
  }

  private static String kebabCaseName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
