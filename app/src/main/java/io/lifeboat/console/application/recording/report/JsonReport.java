package io.lifeboat.console.application.recording.report;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.recording.report.RunReport.RaisedAlarm;
import io.lifeboat.console.application.recording.report.RunReport.Repair;
import io.lifeboat.console.application.recording.report.RunReport.SubmittedCommand;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Writes a report as JSON, with stable English names and sentences in the requested language. */
final class JsonReport {
  private static final int VERSION = 1;
  private static final double MICROS_PER_MS = 1_000;

  private final ReportFormatter formatter;
  private final Messages messages;

  private JsonReport(Messages messages) {
    this.messages = messages;
    this.formatter = new ReportFormatter(messages);
  }

  static String of(RunReport report, Messages messages) {
    return JsonMappers.INDENTED.writeValueAsString(new JsonReport(messages).toTree(report)) + "\n";
  }

  private Map<String, @Nullable Object> toTree(RunReport report) {
    Map<String, @Nullable Object> tree = new LinkedHashMap<>();
    tree.put("lifeboatReport", VERSION);
    tree.put("recording", report.recording().name());
    tree.put("title", report.recording().title());
    tree.put(
        "startedAt",
        report.recording().startedAt() == null ? null : report.recording().startedAt().toString());
    tree.put("lengthMs", ms(report.recording().lengthMicros()));
    tree.put("nodes", report.nodes().stream().map(Object::toString).toList());
    if (!report.last().run().engine().isImplied()) {
      tree.put("engine", report.last().run().engine().word());
    }
    tree.put("electionTimeoutMs", report.last().electionTimeoutMs());
    tree.put("heartbeatMs", report.last().heartbeatMs());
    tree.put("seed", report.last().seed());
    if (report.last().run().simulated()) {
      tree.put("time", "simulated");
    }
    if (report.last().clock().waitedMs() > 0) {
      tree.put("clockWaitedMs", report.last().clock().waitedMs());
    }
    tree.put("facts", report.completeness().facts());
    tree.put("factsMissing", report.completeness().missing());
    tree.put("end", kebabCase(report.completeness().end()));
    tree.put("damage", damage(report.completeness().damage()));
    if (report.drill() != null) {
      tree.put("drill", drill(report.drill()));
    }
    tree.put("summary", formatter.summary(report));
    tree.put("service", report.service());
    if (report.requests() != null) {
      tree.put("requests", report.requests());
    }
    tree.put("servedShare", nullIfNaN(report.service().servedShare()));
    tree.put("availability", nullIfNaN(report.service().availability()));
    tree.put("failovers", report.failovers().stream().map(JsonReport::failover).toList());
    tree.put("alarms", report.alarms().stream().map(this::alarm).toList());
    tree.put("repairs", report.repairs().stream().map(JsonReport::repair).toList());
    tree.put("commands", report.deeds().stream().map(this::command).toList());
    tree.put("safety", report.last().safety().judgements().stream().map(this::verdict).toList());
    tree.put("notes", report.sideNotes().all().stream().map(JsonReport::note).toList());
    if (report.sideNotes().problem() != null) {
      tree.put("notesAreRead", false);
    }
    tree.put("occurrences", report.eventLog().events().stream().map(this::event).toList());
    tree.put("occurrencesLeftOut", report.eventLog().leftOut());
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
    return object()
        .put("atMs", ms(one.atMicros()))
        .put("elapsedMs", ms(one.elapsedMicros()))
        .put("kind", kebabCase(one.kind()))
        .put("text", formatter.format(one.text()))
        .put("good", one.good());
  }

  private Object lesson(Lesson one) {
    return object()
        .put("kind", kebabCase(one.kind()))
        .put("heading", formatter.format(one.heading()))
        .put("text", formatter.describe(one));
  }

  private static @Nullable Object damage(@Nullable Damage damage) {
    return damage == null
        ? null
        : object()
            .put("line", damage.line())
            .put("column", damage.column())
            .put("message", damage.message());
  }

  private static Object failover(Failover one) {
    return object()
        .put("atMs", ms(one.startedAtMicros()))
        .put("cause", kebabCase(one.cause()))
        .put("lost", one.lost().toString())
        .put("lostTerm", one.lostTerm())
        .put("leader", one.leader() == null ? null : one.leader().toString())
        .put("term", one.term())
        .put("detectedMs", one.detectedMs())
        .put("electedMs", one.electedMs())
        .put("firstCommitMs", one.firstCommitMs())
        .put("firstClientSuccessMs", one.firstClientSuccessMs());
  }

  private Object alarm(RaisedAlarm one) {
    return object()
        .put("alarm", one.alarm().id())
        .put("priority", kebabCase(one.alarm().kind().priority()))
        .put("text", formatter.format(one.title()))
        .put("raisedMs", ms(one.raisedMicros()))
        .put("acknowledgedMs", ms(one.acknowledgedMicros()))
        .put("responseMs", one.responseMs())
        .put("clearedMs", ms(one.clearedMicros()));
  }

  private static Object repair(Repair one) {
    return object()
        .put("node", one.node().toString())
        .put("repair", kebabCase(one.kind()))
        .put("result", kebabCase(one.phase()))
        .put("startedMs", ms(one.startedMicros()))
        .put("endedMs", ms(one.endedMicros()))
        .put("foundMs", ms(one.foundMicros()));
  }

  private Object command(SubmittedCommand one) {
    return object()
        .put("id", one.id())
        .put("atMs", ms(one.atMicros()))
        .put("by", kebabCase(one.by()))
        .put("text", formatter.describeCommand(one))
        .put(
            "outcome",
            one.outcome() == null
                ? null
                : one.outcome().getClass().getSimpleName().toLowerCase(Locale.ROOT))
        .put("detail", one.outcome() == null ? "" : one.outcome().detail())
        .put("completedMs", ms(one.completedMicros()));
  }

  private Object verdict(PropertyResult one) {
    return object()
        .put("property", kebabCase(one.property()))
        .put("verdict", kebabCase(one.verdict()))
        .put("text", formatter.format(one.evidence()));
  }

  private static Object note(SideNote one) {
    return object()
        .put("atMs", ms(one.atMicros()))
        .put("text", one.text())
        .put("bookmark", one.bookmark());
  }

  private Object event(ClusterEvent one) {
    return object()
        .put("sequence", one.sequence())
        .put("atMs", ms(one.atMicros()))
        .put("category", kebabCase(one.category()))
        .put("weight", kebabCase(one.severity()))
        .putPOJO("nodes", one.nodes().stream().map(Object::toString).sorted().toList())
        .put("text", formatter.format(one.title()));
  }

  private static ObjectNode object() {
    return JsonMappers.INDENTED.createObjectNode();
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
}
