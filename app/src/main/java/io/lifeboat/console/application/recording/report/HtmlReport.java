package io.lifeboat.console.application.recording.report;

import static io.lifeboat.console.application.recording.report.ReportFormatter.timestamp;
import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.recording.linearizability.ClientHistory;
import io.lifeboat.console.application.recording.linearizability.ConflictHtml;
import io.lifeboat.console.application.recording.report.RunReport.RaisedAlarm;
import io.lifeboat.console.application.recording.report.RunReport.Repair;
import io.lifeboat.console.application.recording.report.RunReport.SubmittedCommand;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HtmlPage;
import io.lifeboat.console.application.text.HtmlTable;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a report as a printable HTML page. */
public final class HtmlReport {
  private static final int NO_FIGURES = Integer.MAX_VALUE;

  private final RunReport report;
  private final Messages messages;
  private final ReportFormatter formatter;

  record Property(ReportMsg name, Object text) {}

  record Section(
      ReportMsg heading,
      @Nullable HtmlTable table,
      List<?> paragraphs,
      @Nullable ConflictHtml conflict) {
    static Section of(ReportMsg heading, HtmlTable table, ReportMsg ifEmpty) {
      return table.rows().isEmpty()
          ? new Section(heading, null, List.of(ifEmpty), null)
          : new Section(heading, table, List.of(), null);
    }
  }

  private HtmlReport(RunReport report, Messages messages) {
    this.report = report;
    this.messages = messages;
    this.formatter = new ReportFormatter(messages);
  }

  /** Creates the page in the language of these messages. */
  public static String of(RunReport report, Messages messages) {
    return new HtmlReport(report, messages).render();
  }

  private String render() {
    String heading =
        report.recording().title().isEmpty()
            ? formatter.get(ReportMsg.TITLE)
            : report.recording().title();
    DrillReport drill = report.drill();
    String title =
        drill == null
            ? heading + " – " + report.recording().name()
            : HtmlDebrief.title(drill, messages);
    String space = messages.language() == Language.CHINESE ? "" : " ";
    return new HtmlPage("report.html", title, messages)
        .with("debrief", drill == null ? null : HtmlDebrief.of(drill, messages))
        .with("fullReport", ReportMsg.DEBRIEF_FULL)
        .with("heading", heading)
        .with("name", report.recording().name())
        .with("summary", String.join(space, formatter.summary(report)))
        .with("facts", overview())
        .with("timeline", new TimelineSvg(formatter, report).draw())
        .with("sections", sections())
        .with("footer", Text.of(ReportMsg.FOOT, report.recording().name()))
        .render();
  }

  private List<Property> overview() {
    return List.of(
        new Property(
            ReportMsg.STARTED,
            Objects.requireNonNullElse(report.recording().startedAt(), ReportMsg.NOT_TOLD)),
        new Property(ReportMsg.LENGTH, timestamp(report.recording().lengthMicros())),
        new Property(ReportMsg.CLUSTER, formatter.cluster(report)),
        new Property(ReportMsg.FACTS, formatter.factCount(report)),
        new Property(ReportMsg.STATE, formatter.state(report)));
  }

  private List<Section> sections() {
    Section service =
        new Section(
            ReportMsg.SERVICE, null, formatter.service(report.service(), report.requests()), null);
    List<Section> sections =
        new ArrayList<>(List.of(failovers(), service, alarms(), repairs(), commands(), safety()));
    if (!report.sideNotes().all().isEmpty()) {
      sections.add(notes());
    }
    sections.add(events());
    return sections;
  }

  private Section failovers() {
    HtmlTable table =
        table(
            3,
            ReportMsg.COLUMN_AT,
            ReportMsg.COLUMN_CAUSE,
            ReportMsg.COLUMN_LEADER,
            ReportMsg.COLUMN_DETECTED,
            ReportMsg.COLUMN_ELECTED,
            ReportMsg.COLUMN_COMMIT,
            ReportMsg.COLUMN_CLIENT);
    for (Failover one : report.failovers()) {
      table.addRow(
          "",
          timestamp(one.startedAtMicros()),
          Wording.of(one.cause()),
          formatter.leaders(one),
          formatter.ms(one.detectedMs()),
          formatter.ms(one.electedMs()),
          formatter.ms(one.firstCommitMs()),
          formatter.ms(one.firstClientSuccessMs()));
    }
    return Section.of(ReportMsg.FAILOVERS, table, ReportMsg.FAILOVERS_NONE);
  }

  private Section alarms() {
    HtmlTable table =
        table(
            3,
            ReportMsg.COLUMN_RAISED,
            ReportMsg.COLUMN_PRIORITY,
            ReportMsg.COLUMN_ALARM,
            ReportMsg.COLUMN_ACKNOWLEDGED,
            ReportMsg.COLUMN_RESPONSE,
            ReportMsg.COLUMN_CLEARED);
    for (RaisedAlarm one : report.alarms()) {
      table.addRow(
          "",
          timestamp(one.raisedMicros()),
          one.alarm().kind().priority().nameInReports(),
          one.title(),
          timestamp(one.acknowledgedMicros()),
          formatter.seconds(one.responseMs()),
          timestamp(one.clearedMicros()));
    }
    return Section.of(ReportMsg.ALARMS, table, ReportMsg.ALARMS_NONE);
  }

  private Section repairs() {
    HtmlTable table =
        table(
            4,
            ReportMsg.COLUMN_AT,
            ReportMsg.COLUMN_NODE,
            ReportMsg.COLUMN_REPAIR,
            ReportMsg.COLUMN_RESULT,
            ReportMsg.COLUMN_TOOK,
            ReportMsg.COLUMN_SINCE_FOUND);
    for (Repair one : report.repairs()) {
      table.addRow(
          "",
          timestamp(one.endedMicros()),
          one.node(),
          formatter.repair(one.kind()),
          formatter.result(one.phase()),
          formatter.ms(ReportFormatter.elapsedMs(one.startedMicros(), one.endedMicros())),
          formatter.ms(ReportFormatter.elapsedMs(one.foundMicros(), one.endedMicros())));
    }
    return Section.of(ReportMsg.REPAIRS, table, ReportMsg.REPAIRS_NONE);
  }

  private Section commands() {
    HtmlTable table =
        table(
            NO_FIGURES,
            ReportMsg.COLUMN_AT,
            ReportMsg.COLUMN_WHO,
            ReportMsg.COLUMN_WHAT,
            ReportMsg.COLUMN_OUTCOME);
    for (SubmittedCommand one : report.deeds()) {
      table.addRow(
          "",
          timestamp(one.atMicros()),
          formatter.actorName(one.by()),
          formatter.describeCommand(one),
          formatter.outcome(one));
    }
    return report.deeds().stream()
            .anyMatch(one -> one.command() instanceof HealAll && one.by() != Actor.SCRIPT)
        ? new Section(ReportMsg.DEEDS, table, List.of(ReportMsg.DEEDS_HEALING), null)
        : Section.of(ReportMsg.DEEDS, table, ReportMsg.DEEDS_NONE);
  }

  private Section safety() {
    HtmlTable table =
        table(
            NO_FIGURES,
            ReportMsg.COLUMN_PROPERTY,
            ReportMsg.COLUMN_VERDICT,
            ReportMsg.COLUMN_EVIDENCE);
    for (PropertyResult one : report.last().safety().judgements()) {
      String style = one.brokenAtMicros() == null ? "" : "broken";
      table.addRow(style, formatter.property(one), formatter.verdict(one), one.evidence());
    }
    return new Section(ReportMsg.SAFETY, table, List.of(), conflict(report.last()));
  }

  /** Explains why the client operations have no legal order, with the faults at that time. */
  private @Nullable ConflictHtml conflict(ConsoleState last) {
    HistoryConflict conflict = last.safety().conflict();
    return conflict == null
        ? null
        : ConflictHtml.of(
            conflict, ClientHistory.faults(last.timeline()), new ConflictFormatter(true), messages);
  }

  private Section notes() {
    HtmlTable table = table(NO_FIGURES);
    report
        .sideNotes()
        .all()
        .forEach(one -> table.addRow("", timestamp(one.atMicros()), one.text()));
    return new Section(ReportMsg.NOTES, table, List.of(), null);
  }

  private Section events() {
    HtmlTable table = table(NO_FIGURES, ReportMsg.COLUMN_AT, ReportMsg.COLUMN_SENTENCE);
    for (ClusterEvent one : report.eventLog().events()) {
      String style =
          one.severity() == ClusterEvent.Severity.NORMAL ? "" : kebabCase(one.severity());
      table.addRow(style, timestamp(one.atMicros()), one.title());
    }
    long leftOut = report.eventLog().leftOut();
    List<Text> notes =
        leftOut > 0 ? List.of(Text.of(ReportMsg.STORY_LEFT_OUT, leftOut)) : List.of();
    return new Section(ReportMsg.STORY, table, notes, null);
  }

  /** A table that starts with a time, and has figures from this column on. */
  static HtmlTable table(int firstFigure, Object... heads) {
    return new HtmlTable(column -> column == 0 ? "t" : column >= firstFigure ? "n" : "", heads);
  }
}
