package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.history.History;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.timeline.NodeLanes;
import io.lifeboat.console.application.text.Text;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a recording for a report, from its facts alone. Times are those of the facts.
 *
 * @param name the name of the recording's file
 * @param title the title that the user gave; may be empty
 * @param startedAt the wall-clock time of its start, or null when it is not known
 * @param facts the number of facts
 * @param missing the number of facts that are known to be missing
 * @param lengthMicros the time of the last fact
 * @param shortOfSpace whether facts were left out for lack of space
 * @param damage why reading stopped, or null
 * @param last the state at the end
 * @param failovers all failovers, oldest first
 * @param occurrences the events, oldest first, up to {@link RunReader#MAX_EVENTS}
 * @param occurrencesLeftOut the number of events that are missing in the middle of these
 * @param notes notes that were saved next to the recording
 * @param notesProblem why these notes cannot be read, or null
 * @param drill the debrief, or null when the recording has no drill
 */
public record RunReport(
    String name,
    String title,
    @Nullable Instant startedAt,
    long facts,
    long missing,
    long lengthMicros,
    History.End end,
    boolean shortOfSpace,
    @Nullable Damage damage,
    ConsoleState last,
    List<Failover> failovers,
    List<ClusterEvent> occurrences,
    long occurrencesLeftOut,
    List<RaisedAlarm> alarms,
    List<SubmittedCommand> deeds,
    List<Repair> repairs,
    ServiceStatistics service,
    List<SideNote> notes,
    @Nullable Text notesProblem,
    @Nullable DrillReport drill) {

  public RunReport {
    failovers = List.copyOf(failovers);
    occurrences = List.copyOf(occurrences);
    alarms = List.copyOf(alarms);
    deeds = List.copyOf(deeds);
    repairs = List.copyOf(repairs);
    notes = List.copyOf(notes);
  }

  /** What clients got; null without requests, and for older recordings. */
  public @Nullable AccountSummary requests() {
    return AccountSummary.of(last.client().account());
  }

  /** The nodes that ran at some time. A node that was added but never started is not among them. */
  public List<NodeId> nodes() {
    return last.timeline().nodes().stream()
        .filter(lanes -> !lanes.roles().within(0, Long.MAX_VALUE).isEmpty())
        .map(NodeLanes::node)
        .toList();
  }

  /**
   * An alarm, from the time it was raised.
   *
   * @param acknowledgedMicros when an operator first acknowledged it, or null
   * @param clearedMicros when its condition ended, or null
   */
  public record RaisedAlarm(
      AlarmKey alarm,
      Text title,
      long raisedMicros,
      @Nullable Long acknowledgedMicros,
      @Nullable Long clearedMicros) {

    /** The operator's response time in milliseconds; null without an acknowledgement. */
    public @Nullable Double responseMs() {
      return acknowledgedMicros == null ? null : (acknowledgedMicros - raisedMicros) / 1_000.0;
    }
  }

  /**
   * A submitted command.
   *
   * @param completedMicros when its outcome was known, or null
   */
  public record SubmittedCommand(
      String id,
      long atMicros,
      Actor by,
      Command command,
      @Nullable Outcome outcome,
      @Nullable Long completedMicros) {}

  /**
   * A repair that has ended.
   *
   * @param foundMicros when the damage was found, or null when an operator started the repair
   *     without known damage
   */
  public record Repair(
      NodeId node,
      RepairKind kind,
      RepairPhase phase,
      @Nullable Long startedMicros,
      long endedMicros,
      @Nullable Long foundMicros) {}

  /**
   * The service for clients, in milliseconds and operations.
   *
   * @param unavailable how many times the service was unavailable
   */
  public record ServiceStatistics(
      double servedMs,
      double unavailableMs,
      double refusedMs,
      double longestMs,
      int unavailable,
      long acknowledged,
      long refused,
      long failed,
      long notKnown) {

    public long requests() {
      return acknowledged + refused + failed + notKnown;
    }

    /** The share of the requests that were acknowledged; NaN without requests. */
    public double servedShare() {
      return requests() == 0 ? Double.NaN : (double) acknowledged / requests();
    }

    /**
     * The availability: the share of the time with requests in which they were acknowledged; NaN
     * without requests.
     */
    public double availability() {
      double asked = servedMs + unavailableMs;
      return asked == 0 ? Double.NaN : servedMs / asked;
    }
  }
}
