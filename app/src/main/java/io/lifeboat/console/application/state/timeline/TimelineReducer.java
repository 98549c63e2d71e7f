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
        : before.withLanes(lanes, leaders);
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
   * Adds the client operations of a period.
   *
   * @param isLeaderless whether clients get at most a refusal or a replica's answer, which neither
   *     prevents nor ends an outage
   * @param hasLoad whether a period without requests is only the gap between two of them
   */
  public static TimelineState onOperations(
      TimelineState before,
      Fact.ClientOperations period,
      boolean isLeaderless,
      boolean hasLoad,
      long atMicros,
      long sequence) {
    ClientAvailability got = availabilityOf(period);
    boolean isStalled = before.stalls().openInterval() != null;
    if (got == null && !isStalled) {
      return before;
    }
    boolean isDown = isStalled || (isLeaderless && period.acknowledgedWrites() == 0);
    ClientAvailability value =
        got == null || (isDown && (hasLoad || got != ClientAvailability.IDLE))
            ? ClientAvailability.UNAVAILABLE
            : got;
    // The leader may have answered until the end of the period in which it was lost.
    boolean mayHaveServed = isDown && got == ClientAvailability.SERVED;
    long from = mayHaveServed ? atMicros : atMicros - period.periodMs() * MICROS_PER_MS;
    return before.withClients(before.clients().withValue(value, from, sequence), before.stalls());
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
    // The answer that ended the last outage may have been reported after this one began.
    long fromMicros = Math.max(sinceMicros, before.stalls().lastEndMicros() + 1);
    return before.withClients(
        before.clients().withValueSince(ClientAvailability.UNAVAILABLE, fromMicros, sequence),
        before.stalls().withValue(ClientAvailability.UNAVAILABLE, sinceMicros, sequence));
  }

  /** Marks that a request was answered, which ends the outage unless only a replica can answer. */
  public static TimelineState markAnswered(
      TimelineState before, boolean isLeaderless, long atMicros, long sequence) {
    return before.withClients(
        isLeaderless
            ? before.clients()
            : before.clients().withValue(ClientAvailability.SERVED, atMicros, sequence),
        before.stalls().end(atMicros));
  }

  /** Marks a sleep of this machine, which interrupts an outage and a time without a leader. */
  public static TimelineState markPaused(
      TimelineState before, long fromMicros, long untilMicros, long sequence) {
    Interval<ClientAvailability> service = before.clients().openInterval();
    Lane<ClientAvailability> clients =
        before.clients().withValue(ClientAvailability.PAUSED, fromMicros, sequence);
    Interval<LeadershipSpan> span = before.leadership().openInterval();
    return before
        .withLanes(
            before.nodes(),
            span != null && span.value().leader() == null
                ? before.leadership().interrupt(fromMicros, untilMicros, sequence)
                : before.leadership())
        .withClients(
            service == null
                ? clients.end(untilMicros)
                : clients.withValue(service.value(), untilMicros, sequence),
            before.stalls().interrupt(fromMicros, untilMicros, sequence));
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
            : new FaultSpan(fact.id(), fact.fault(), fact.targets(), List.of(change));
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
    return before
        .withLanes(lanes, before.leadership().end(atMicros))
        .withClients(before.clients().end(atMicros), before.stalls().end(atMicros));
  }
}
