package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryEnd;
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
 * @param last the state at the end
 * @param failovers all failovers, oldest first
 * @param drill the debrief, or null when the recording has no drill
 */
public record RunReport(
    Recording recording,
    Completeness completeness,
    ConsoleState last,
    List<Failover> failovers,
    EventLog eventLog,
    List<RaisedAlarm> alarms,
    List<SubmittedCommand> deeds,
    List<Repair> repairs,
    ServiceStatistics service,
    Notes sideNotes,
    @Nullable DrillReport drill) {

  public RunReport {
    failovers = List.copyOf(failovers);
    alarms = List.copyOf(alarms);
    deeds = List.copyOf(deeds);
    repairs = List.copyOf(repairs);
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
   * The recording that the report is about.
   *
   * @param name the name of its file
   * @param title the title that the user gave; may be empty
   * @param startedAt the wall-clock time of its start, or null when it is not known
   * @param lengthMicros the time of the last fact
   */
  public record Recording(
      String name, String title, @Nullable Instant startedAt, long lengthMicros) {}

  /**
   * How much of the run was recorded and could be read.
   *
   * @param facts the number of facts
   * @param missing the number of facts that are known to be missing
   * @param shortOfSpace whether facts were left out for lack of space
   * @param damage why reading stopped, or null
   */
  public record Completeness(
      long facts, long missing, HistoryEnd end, boolean shortOfSpace, @Nullable Damage damage) {}

  /**
   * The events of the run.
   *
   * @param events oldest first, up to {@link RunReader#MAX_EVENTS}
   * @param leftOut the number of events that are missing in the middle of these
   */
  public record EventLog(List<ClusterEvent> events, long leftOut) {
    public EventLog {
      events = List.copyOf(events);
    }
  }

  /**
   * The notes that were saved next to the recording.
   *
   * @param problem why they cannot be read, or null
   */
  public record Notes(List<SideNote> all, @Nullable Text problem) {
    public Notes {
      all = List.copyOf(all);
    }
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

    RaisedAlarm with(@Nullable Long acknowledged, @Nullable Long cleared) {
      return new RaisedAlarm(alarm, title, raisedMicros, acknowledged, cleared);
    }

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
