package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Updates the timeline. Every method returns the new timeline, or the same object when nothing has
 * changed. The cost does not depend on the length of the timeline.
 */
public final class TimelineReducer {
  private static final long MICROS_PER_MS = 1_000;

  private TimelineReducer() {}

  /** Updates the lanes of the nodes and of the leadership from this moment on. */
  public static TimelineState updateLanes(
      TimelineState before,
      List<NodeMoment> nodes,
      @Nullable LeadershipSpan leadership,
      long atMicros,
      long sequence) {
    List<NodeLanes> lanes = updateLanes(before.nodes(), nodes, atMicros, sequence);
    Lane<LeadershipSpan> leaders =
        leadership == null
            ? before.leadership().end(atMicros)
            : before.leadership().withValue(leadership, atMicros, sequence);
    return lanes.equals(before.nodes()) && leaders == before.leadership()
        ? before
        : before.withLanes(lanes, before.clients(), leaders);
  }

  private static List<NodeLanes> updateLanes(
      List<NodeLanes> before, List<NodeMoment> nodes, long at, long sequence) {
    List<NodeLanes> next = new ArrayList<>(nodes.size());
    int place = 0;
    for (NodeMoment moment : nodes) {
      boolean known = place < before.size() && before.get(place).node().equals(moment.node());
      NodeLanes old = known ? before.get(place) : NodeLanes.empty(moment.node());
      place += known ? 1 : 0;
      next.add(old.withState(moment, at, sequence));
    }
    return next;
  }

  /**
   * Adds the client operations of a period. Other facts show whether the service was unavailable.
   */
  public static TimelineState onOperations(
      TimelineState before, Fact.ClientOperations period, long atMicros, long sequence) {
    Interval<ClientAvailability> open = before.clients().openInterval();
    if (open != null && open.value() == ClientAvailability.UNAVAILABLE) {
      return before;
    }
    ClientAvailability got = availabilityOf(period);
    if (got == null) {
      return before;
    }
    long from = atMicros - period.periodMs() * MICROS_PER_MS;
    return withClients(before, before.clients().withValue(got, from, sequence));
  }

  /**
   * Null when the operations were still open or ended without an acknowledgement, because it is too
   * early for a result.
   */
  private static @Nullable ClientAvailability availabilityOf(Fact.ClientOperations period) {
    if (period.acknowledgedReads() + period.acknowledgedWrites() > 0) {
      return ClientAvailability.SERVED;
    }
    if (period.failed() + period.notKnown() + period.inFlight() > 0) {
      return null;
    }
    return period.refused() > 0 ? ClientAvailability.REFUSED : ClientAvailability.IDLE;
  }

  /** Marks the service as unavailable from a time before this fact. */
  public static TimelineState markUnavailable(
      TimelineState before, long sinceMicros, long sequence) {
    return withClients(
        before,
        before.clients().withValueSince(ClientAvailability.UNAVAILABLE, sinceMicros, sequence));
  }

  /** Marks the service as available, because a request was acknowledged. */
  public static TimelineState markAvailable(TimelineState before, long atMicros, long sequence) {
    return withClients(
        before, before.clients().withValue(ClientAvailability.SERVED, atMicros, sequence));
  }

  /** Marks a sleep of this machine, which interrupts an outage and a time without a leader. */
  public static TimelineState markPaused(
      TimelineState before, long fromMicros, long untilMicros, long sequence) {
    Interval<ClientAvailability> service = before.clients().openInterval();
    Lane<ClientAvailability> clients =
        before.clients().withValue(ClientAvailability.PAUSED, fromMicros, sequence);
    Interval<LeadershipSpan> span = before.leadership().openInterval();
    Lane<LeadershipSpan> leadership = before.leadership();
    if (span != null && span.value().leader() == null) {
      leadership = leadership.end(fromMicros).withValue(span.value(), untilMicros, sequence);
    }
    return before.withLanes(
        before.nodes(),
        service == null
            ? clients.end(untilMicros)
            : clients.withValue(service.value(), untilMicros, sequence),
        leadership);
  }

  private static TimelineState withClients(TimelineState before, Lane<ClientAvailability> clients) {
    return clients == before.clients()
        ? before
        : before.withLanes(before.nodes(), clients, before.leadership());
  }

  /** Records that a fault reached another phase. */
  public static TimelineState onFaultChanged(
      TimelineState before, Fact.FaultChanged fact, long atMicros, long sequence) {

    FaultSpan.PhaseChange change = new FaultSpan.PhaseChange(fact.phase(), atMicros, sequence);
    List<FaultSpan> active = new ArrayList<>(before.activeFaults());
    int place = 0;
    while (place < active.size() && !active.get(place).id().equals(fact.id())) {
      place++;
    }
    FaultSpan span =
        place < active.size()
            ? active.remove(place).withPhase(change)
            : new FaultSpan(
                fact.id(), fact.fault(), fact.kindWord(), fact.targets(), List.of(change));
    Chronicle<FaultSpan> ended = before.endedFaults();
    if (fact.phase().isActive()) {
      active.add(place, span);
    } else {
      ended = ended.plus(span);
    }
    return before.withFaults(ended, active);
  }

  /** Ends all periods at the end of the run. */
  public static TimelineState onRunEnded(TimelineState before, long atMicros) {
    List<NodeLanes> lanes = before.nodes().stream().map(lane -> lane.end(atMicros)).toList();
    return before.withLanes(
        lanes, before.clients().end(atMicros), before.leadership().end(atMicros));
  }
}
