package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.recording.report.RunReport.ServiceStatistics;
import io.lifeboat.console.application.recording.report.RunReport.SubmittedCommand;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.application.state.failover.Milestone;
import io.lifeboat.console.application.state.narration.AccountFormatter;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.LogbookEvents;
import io.lifeboat.console.application.state.narration.OutcomeRemark;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The texts of a report in one language, for every format. */
record ReportFormatter(Messages messages) {
  private static final double MICROS_PER_MS = 1_000;
  private static final double MS_PER_SECOND = 1_000;
  private static final String NONE = "–";
  private static final KeysByName<Actor> ACTORS =
      KeysByName.of(Actor.class, ReportMsg.class, "by-*");
  private static final KeysByName<RepairKind> REPAIRS =
      KeysByName.of(RepairKind.class, ReportMsg.class, "repair-*");
  private static final KeysByName<Verdict> VERDICTS =
      KeysByName.of(Verdict.class, ReportMsg.class, "*");

  String get(MessageKey key, Object... arguments) {
    return messages.get(key, arguments);
  }

  String format(Text text) {
    return messages.format(text);
  }

  /** "0:01:04.080" since the run started. */
  static String timestamp(long micros) {
    return ElapsedTimeFormatter.sinceStart(micros);
  }

  static String timestamp(@Nullable Long micros) {
    return micros == null ? NONE : timestamp(micros.longValue());
  }

  String ms(@Nullable Double value) {
    return value == null ? NONE : number(value, 0);
  }

  String seconds(@Nullable Double ms) {
    return ms == null ? NONE : number(ms / MS_PER_SECOND, 1);
  }

  String number(double value, int decimals) {
    return messages.number(value, decimals);
  }

  static @Nullable Double elapsedMs(@Nullable Long fromMicros, long toMicros) {
    return fromMicros == null ? null : (Double) ((toMicros - fromMicros) / MICROS_PER_MS);
  }

  /** A short summary of the run. */
  List<String> summary(RunReport report) {
    List<String> said = new ArrayList<>();
    describeRequests(report.service(), report.requests()).findFirst().ifPresent(said::add);
    long faults =
        report.last().timeline().endedFaults().droppedCount()
            + report.last().timeline().endedFaults().size()
            + report.last().timeline().activeFaults().size();
    said.add(
        get(
            ReportMsg.SUMMARY_RUN,
            report.nodes().size(),
            timestamp(report.recording().lengthMicros()),
            faults));
    if (report.last().run().simulated()) {
      said.add(get(ReportMsg.SUMMARY_SIMULATED));
    }
    ClockState.describeWait(report.last().clock().waitedMs())
        .map(this::format)
        .ifPresent(said::add);
    List<Failover> failovers = report.failovers();
    if (failovers.isEmpty()) {
      said.add(get(ReportMsg.SUMMARY_LEADERS_NONE));
    } else {
      long elected = failovers.stream().filter(f -> f.electedMs() != null).count();
      said.add(get(ReportMsg.SUMMARY_LEADERS, failovers.size(), elected));
      long transfers = failovers.stream().filter(f -> f.cause() == FailoverCause.TRANSFER).count();
      if (transfers > 0) {
        said.add(get(ReportMsg.SUMMARY_TRANSFERS, transfers));
      }
      Double longest = Milestone.FIRST_CLIENT.longestMs(failovers);
      if (longest != null) {
        said.add(get(ReportMsg.SUMMARY_LONGEST, toDuration(longest)));
      }
    }
    said.add(describeAvailability(report.service()));
    long answered =
        report.alarms().stream().filter(alarm -> alarm.acknowledgedMicros() != null).count();
    said.add(
        report.alarms().isEmpty()
            ? get(ReportMsg.SUMMARY_ALARMS_NONE)
            : get(ReportMsg.SUMMARY_ALARMS, report.alarms().size(), answered));
    said.add(get(safety(report.last().safety())));
    if (report.completeness().shortOfSpace()) {
      said.add(get(ReportMsg.SUMMARY_SHORT_OF_SPACE));
    }
    return said;
  }

  /**
   * This comes first, because a service that refuses most requests still answers all the time. An
   * older recording has no account, and knows only the requests that were sent.
   */
  private Stream<String> describeRequests(
      ServiceStatistics service, @Nullable AccountSummary account) {
    if (account != null) {
      return AccountFormatter.sentences(account).stream().map(messages::format);
    }
    if (service.requests() == 0) {
      return Stream.empty();
    }
    // Rounded down, so that only a run without a single miss has 100 %.
    double percent = Math.floor(service.servedShare() * 10_000) / 100;
    return Stream.of(
        get(ReportMsg.SERVICE_SHARE, percent, service.acknowledged(), service.requests()));
  }

  private String describeAvailability(ServiceStatistics service) {
    double availability = service.availability();
    if (Double.isNaN(availability)) {
      return get(ReportMsg.SUMMARY_NOBODY_ASKED);
    }
    return service.unavailable() == 0
        ? get(ReportMsg.SUMMARY_SERVED_ALWAYS)
        : get(ReportMsg.SUMMARY_SERVED, availability * 100, toDuration(service.longestMs()));
  }

  private static Duration toDuration(double ms) {
    return Duration.ofMillis(Math.round(ms));
  }

  private static ReportMsg safety(SafetyState safety) {
    if (safety.hasViolation()) {
      return ReportMsg.SUMMARY_SAFETY_BROKEN;
    }
    return safety.judgements().stream().anyMatch(j -> j.verdict() == Verdict.HOLDS)
        ? ReportMsg.SUMMARY_SAFETY_HOLDS
        : ReportMsg.SUMMARY_SAFETY_NOT_KNOWN;
  }

  List<String> service(ServiceStatistics service, @Nullable AccountSummary account) {
    double availability = service.availability();
    Stream<String> details =
        Stream.of(
            get(
                ReportMsg.SERVICE_AVAILABILITY,
                Double.isNaN(availability) ? NONE : number(availability * 100, 2) + " %",
                duration(service.servedMs()),
                duration(service.unavailableMs()),
                duration(service.refusedMs())),
            get(
                ReportMsg.SERVICE_UNAVAILABLE,
                service.unavailable(),
                toDuration(service.longestMs())),
            get(
                ReportMsg.SERVICE_OPERATIONS,
                service.acknowledged(),
                service.refused(),
                service.failed(),
                service.notKnown()));
    return Stream.concat(describeRequests(service, account), details).toList();
  }

  private static String duration(double ms) {
    return timestamp(toDuration(ms).toNanos() / 1_000);
  }

  String state(RunReport report) {
    if (report.completeness().damage() != null) {
      return get(
          ReportMsg.STATE_DAMAGED,
          report.completeness().damage().line(),
          report.completeness().damage().column(),
          Phrases.toText(report.completeness().damage().phrase()));
    }
    return get(
        switch (report.completeness().end()) {
          case CLOSED ->
              report.completeness().shortOfSpace()
                  ? ReportMsg.STATE_SHORT_OF_SPACE
                  : ReportMsg.STATE_WHOLE;
          case OPEN, TORN, DAMAGED -> ReportMsg.STATE_TORN;
        });
  }

  String factCount(RunReport report) {
    return report.completeness().missing() == 0
        ? number((double) report.completeness().facts(), 0)
        : get(
            ReportMsg.FACTS_MISSING,
            report.completeness().facts() + report.completeness().missing(),
            report.completeness().missing());
  }

  String cluster(RunReport report) {
    return get(
        ReportMsg.CLUSTER_VALUE,
        report.nodes().stream().filter(report.last().members().all()::contains).count(),
        report.last().electionTimeoutMs(),
        report.last().heartbeatMs(),
        String.valueOf(report.last().seed()),
        report.last().run().engine().title());
  }

  /** "n1 (1) → n2 (2)". */
  String leaders(Failover failover) {
    String next =
        failover.leader() == null
            ? get(ReportMsg.NOBODY)
            : messages.nameOf(failover.leader()) + " (" + failover.term() + ")";
    return messages.nameOf(failover.lost()) + " (" + failover.lostTerm() + ") → " + next;
  }

  static Text points(int points, int of) {
    return Text.of(of == 0 ? DrillMsg.POINTS : DrillMsg.POINTS_OF, points, of);
  }

  String describe(Lesson lesson) {
    return format(lesson.words().apply(messages.language()));
  }

  String actorName(Actor actor) {
    return get(ACTORS.key(actor));
  }

  String describeCommand(SubmittedCommand deed) {
    return format(
        deed.command() instanceof LogbookCommand entry
            ? LogbookEvents.summarize(entry)
            : CommandText.of(deed.command()).request());
  }

  String outcome(SubmittedCommand deed) {
    return switch (deed.outcome()) {
      case null -> get(ReportMsg.OUTCOME_OPEN);
      case Outcome.Ok ok -> format(OutcomeRemark.addTo(Text.of(ReportMsg.OUTCOME_OK), ok));
      // This reason also covers every failed start, so only the explanation is accurate.
      case Outcome.Fail fail when fail.reason() == FailReason.UNSAFE ->
          get(ReportMsg.OUTCOME_FAILED, Phrases.toText(fail.explanation()));
      case Outcome.Fail fail -> get(ReportMsg.OUTCOME_FAILED, Wording.of(fail.reason()));
      case Outcome.Info info ->
          get(
              Outcome.isPartlyDone(info)
                  ? ReportMsg.OUTCOME_PARTLY_DONE
                  : ReportMsg.OUTCOME_NOT_KNOWN);
    };
  }

  String repair(RepairKind kind) {
    return get(REPAIRS.key(kind));
  }

  String result(RepairPhase phase) {
    return get(
        phase == RepairPhase.COMPLETED ? ReportMsg.REPAIR_COMPLETED : ReportMsg.REPAIR_FAILED);
  }

  String property(PropertyResult result) {
    return format(Wording.of(result.property()));
  }

  String verdict(PropertyResult result) {
    return get(VERDICTS.key(result.verdict()));
  }
}
