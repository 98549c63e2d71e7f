package io.lifeboat.console.application.recording.report;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.recording.report.DrillReport.Entry;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.HtmlTable;
import io.lifeboat.console.application.text.HtmlTable.Cell;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.Translated;
import io.lifeboat.console.application.training.drill.debrief.Cost;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Harm;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.trainee.TraineeNames;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.application.training.incident.OriginalTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The debrief of a drill, which is printed on separate pages of a report. */
record HtmlDebrief(
    Header header,
    CostTable cost,
    MessageKey checklistHeading,
    List<Item> checklist,
    @Nullable ClientsSvg clients,
    MessageKey evidenceHeading,
    List<Text> evidence,
    List<String> transcript,
    MessageKey lessonsHeading,
    List<Advice> lessons,
    @Nullable Story incident,
    @Nullable Solution solution,
    Score score,
    Happened happened,
    List<Text> observed) {
  /** Keeps the printed debrief short. */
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

  record Header(
      MessageKey caption,
      Translated heading,
      List<Cell> lines,
      MessageKey scoreName,
      Text percent,
      Text points) {}

  record CostTable(MessageKey heading, List<Text> plays, List<HarmRow> rows, List<Text> notes) {}

  record HarmRow(Text name, List<Cell> amounts, List<Text> marks) {}

  record Item(String style, Text state, Text name, Text detail) {}

  record Advice(String style, Text heading, Text text, String source) {}

  record Story(
      MessageKey heading, Text origin, List<Incident.Section> story, Incident.Source source) {}

  record Solution(MessageKey heading, MessageKey about, List<String> commands) {}

  record Score(MessageKey heading, List<ScoreLine> lines, MessageKey total, List<Text> times) {}

  record ScoreLine(Text name, Object text, List<?> notes, Text points) {}

  record Happened(MessageKey heading, HtmlTable table, List<Text> notes) {}

  static HtmlDebrief of(DrillReport report, Messages messages) {
    Debrief debrief = report.debrief();
    Drill drill = debrief.drill();
    List<Lesson> lessons = Lesson.of(debrief);
    boolean lostPoints = lessons.stream().anyMatch(each -> each.kind() == Lesson.Kind.MISSED);
    return new HtmlDebrief(
        header(report, messages),
        cost(debrief.cost()),
        ChecklistMsg.HEADING,
        debrief.score().checklist().items().stream().map(HtmlDebrief::item).toList(),
        ClientsSvg.of(debrief),
        EvidenceMsg.HEADING,
        debrief.reasons().evidence(),
        debrief.reasons().transcript(),
        lostPoints ? ReportMsg.DEBRIEF_IMPROVE : ReportMsg.DEBRIEF_REMEMBER,
        lessons.stream().map(each -> advice(each, drill, messages)).toList(),
        IncidentParser.of(drill).map(HtmlDebrief::story).orElse(null),
        drill.solution().isEmpty()
            ? null
            : new Solution(DrillMsg.TAB_COMMANDS, DrillMsg.COMMANDS_ABOUT, debrief.solution()),
        score(report.result().score(), debrief),
        happened(report.timeline()),
        debrief.observed());
  }

  /** The title of the page, which browsers print and suggest as the name of a PDF. */
  static String title(DrillReport report, Messages messages) {
    String names = TraineeNames.of(report.result().score().attendance());
    String drill = report.result().title().in(messages.language());
    return names.isEmpty() ? drill : names + " – " + drill;
  }

  private static Header header(DrillReport report, Messages messages) {
    DrillResult result = report.result();
    DrillScore score = result.score();
    List<Cell> lines = new ArrayList<>();
    String names = TraineeNames.of(score.attendance());
    if (!names.isEmpty()) {
      lines.add(new Cell("who", names));
    }
    String facts =
        messages.get(
            ReportMsg.DEBRIEF_FACTS,
            ElapsedTimeFormatter.minutes(result.durationMicros()),
            String.valueOf(score.seed()),
            score.drill());
    lines.add(new Cell("", result.date().isEmpty() ? facts : result.date() + " · " + facts));
    if (score.end() == null) {
      lines.add(new Cell("warning", ReportMsg.DEBRIEF_UNFINISHED));
    } else {
      lines.add(new Cell("", DrillFormatter.endReason(score.end())));
      lines.add(new Cell(score.passed() ? "who" : "who warning", DrillFormatter.verdict(score)));
      Optional.ofNullable(report.debrief().reasons().decision())
          .ifPresent(decision -> lines.add(new Cell("", decision)));
    }
    if (result.hasGaps()) {
      lines.add(new Cell("warning", ReportMsg.DEBRIEF_GAPS));
    }
    return new Header(
        ReportMsg.DEBRIEF,
        report.debrief().drill().title(),
        lines,
        score.attendance().isTeam() ? ReportMsg.DEBRIEF_TEAM_SCORE : ReportMsg.DEBRIEF_SCORE,
        Text.of(ResultMsg.SCORE_PERCENT, score.percent()),
        score.end() == null || score.passed()
            ? ReportFormatter.points(score.points(), score.of())
            : Text.of(DrillMsg.DEBRIEF_TOTAL_FAILED, score.points(), score.of()));
  }

  private static CostTable cost(Cost cost) {
    List<Text> notes = new ArrayList<>(Stream.ofNullable(cost.note()).toList());
    if (!cost.goodSteps().isEmpty()) {
      notes.add(Text.of(DrillMsg.LESSON_LINE, cost.goodTitle(), cost.goodSteps()));
    }
    return new CostTable(
        HarmMsg.HEADING,
        cost.harms().getFirst().amounts().stream().map(Harm.Amount::play).toList(),
        cost.harms().stream().map(HtmlDebrief::row).toList(),
        notes);
  }

  private static HarmRow row(Harm harm) {
    String own = harm.isOwn() ? "own" : "trainee";
    return new HarmRow(
        harm.title(),
        harm.amounts().stream()
            .map(each -> new Cell(each.isTrainee() ? own : "", each.text()))
            .toList(),
        harm.isOwn() ? List.of(Text.of(HarmMsg.OWN_MARK)) : List.of());
  }

  private static Item item(Checklist.Item item) {
    return new Item(kebabCase(item.state()), item.state().label(), item.title(), item.detail());
  }

  private static Advice advice(Lesson lesson, Drill drill, Messages messages) {
    String source = lesson.kind() == Lesson.Kind.RULE ? drill.rule().section() : "";
    Text text = lesson.words().apply(messages.language());
    return new Advice(kebabCase(lesson.kind()), lesson.heading(), text, source);
  }

  private static Story story(Incident incident) {
    return new Story(IncidentMsg.TAB, incident.origin(), incident.story(), incident.source());
  }

  private static Score score(DrillScore score, Debrief debrief) {
    return new Score(
        ReportMsg.DEBRIEF_SCORE,
        score.lines().stream().map(line -> scoreLine(line, debrief)).toList(),
        ReportMsg.DEBRIEF_TOTAL,
        OriginalTimes.withComparison(debrief.drill(), score.times()));
  }

  /** The lessons cover only the two costliest lines, so each missed task has its advice here. */
  private static ScoreLine scoreLine(DrillScore.Line line, Debrief debrief) {
    Text name = DrillFormatter.lineTitle(line, debrief.drill());
    Text reason = line.why().capitalised();
    Text points = ReportFormatter.points(line.points(), line.of());
    for (TaskState state : debrief.tasks()) {
      DrillTask task = state.task();
      if (line.kind() == DrillScore.Kind.TASK && task.id().equals(line.subject())) {
        boolean isMissed = state.stage() == TaskState.Stage.MISSED;
        List<?> notes =
            Stream.of(reason, isMissed ? task.notMet() : null, debrief.figures().get(task.id()))
                .filter(Objects::nonNull)
                .toList();
        return new ScoreLine(name, task.cue().words(), notes, points);
      }
    }
    return new ScoreLine(name, reason, List.of(), points);
  }

  private static Happened happened(List<Entry> timeline) {
    HtmlTable table =
        HtmlReport.table(3, ReportMsg.COLUMN_AT, DrillMsg.BAND_TRUTH, DrillMsg.BAND_SEEN);
    timeline.stream()
        .sorted(Comparator.comparingInt(entry -> BY_IMPORTANCE.indexOf(entry.kind())))
        .limit(MAX_ROWS)
        .sorted(Comparator.comparingLong(Entry::atMicros))
        .forEach(entry -> addRow(table, entry));
    List<Text> notes = new ArrayList<>(List.of(Text.of(ReportMsg.DEBRIEF_CLOCK)));
    if (timeline.size() > MAX_ROWS) {
      notes.add(Text.of(ReportMsg.DEBRIEF_LEFT_OUT, timeline.size() - MAX_ROWS));
    }
    return new Happened(ReportMsg.DEBRIEF_HAPPENED, table, notes);
  }

  private static void addRow(HtmlTable table, Entry entry) {
    Boolean good = entry.good();
    String style = entry.kind() == DrillReport.Kind.MALFUNCTION ? "strong" : "";
    if (good != null) {
      style = good ? "strong good" : "strong bad";
    }
    Cell cell = new Cell(style, entry.text());
    boolean isSeen = entry.kind().isSeen();
    String time = ElapsedTimeFormatter.minutes(entry.elapsedMicros());
    table.addRow("", time, isSeen ? "" : cell, isSeen ? cell : "");
  }
}
