package io.lifeboat.console.application.state.failover;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.Reading.Known;
import io.lifeboat.console.application.state.failover.Reading.Pending;
import io.lifeboat.console.application.state.failover.Reading.Unknown;
import io.lifeboat.console.application.state.failover.Reading.UnknownReason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One failover.
 *
 * @param readings one for each {@link Milestone}, in their order
 * @param running whether it is still in progress, so that there is no ready leader
 */
public record FailoverRow(Failover failover, List<Reading> readings, boolean running) {
  private static final double MICROS_PER_MS = 1_000;

  public FailoverRow {
    readings = List.copyOf(readings);
  }

  /** A failover in this state. {@code last} is true for the most recent failover. */
  static FailoverRow of(Failover failover, boolean last, ConsoleState state) {
    boolean ended = state.phase() == ConsoleState.Phase.STOPPED;
    boolean running = last && !ended && failover.firstCommitMs() == null;
    boolean leads =
        failover.leader() != null
            && failover.leader().equals(state.service().leader())
            && failover.term() == state.service().term();
    boolean mayStillWrite = last && !ended && leads && state.workload().enabled();
    double soFar = state.awakeMicrosSince(failover.startedAtMicros()) / MICROS_PER_MS;
    List<Reading> readings = new ArrayList<>();
    for (Milestone milestone : Milestone.values()) {
      Double ms = milestone.ms(failover);
      boolean open = running || (mayStillWrite && milestone == Milestone.FIRST_CLIENT);
      if (ms != null) {
        readings.add(new Known(ms));
      } else if (open && !isLaterMilestoneKnown(failover, milestone)) {
        readings.add(new Pending(soFar));
      } else {
        readings.add(new Unknown(unknownReason(failover, milestone, last, ended)));
      }
    }
    return new FailoverRow(failover, readings, running);
  }

  private static UnknownReason unknownReason(
      Failover failover, Milestone milestone, boolean last, boolean ended) {
    if (isLaterMilestoneKnown(failover, milestone)) {
      return UnknownReason.NOT_TOLD;
    }
    if (!last) {
      return UnknownReason.OVERTAKEN;
    }
    return ended ? UnknownReason.RUN_ENDED : UnknownReason.NO_CLIENT_WROTE;
  }

  private static boolean isLaterMilestoneKnown(Failover failover, Milestone milestone) {
    return Stream.of(Milestone.values())
        .anyMatch(later -> later.compareTo(milestone) > 0 && later.ms(failover) != null);
  }

  public Reading reading(Milestone milestone) {
    return readings.get(milestone.ordinal());
  }

  /**
   * The time from the loss to the last known milestone, or until now while it is in progress, in
   * milliseconds.
   */
  public double durationMs() {
    double length = 0;
    for (Reading reading : readings) {
      length =
          switch (reading) {
            case Known(double ms) -> Math.max(length, ms);
            case Pending(double ms) -> running ? Math.max(length, ms) : length;
            case Unknown _ -> length;
          };
    }
    return length;
  }
}
