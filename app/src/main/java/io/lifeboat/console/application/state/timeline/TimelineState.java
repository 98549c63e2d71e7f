package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timeline. Every lane has its own limit, and counts the periods that were dropped. Times are
 * in microseconds on the fact clock.
 *
 * @param nodes the lanes of all nodes, including removed ones, ordered by number
 * @param endedFaults faults that have ended, ordered by end time, bounded
 * @param activeFaults active faults, ordered by start time
 * @param clients the status of the service
 * @param stalls the parts of the outages in which no request at all was answered
 * @param leadership the leaders
 * @param marks in the order of their facts, bounded
 */
public record TimelineState(
    List<NodeLanes> nodes,
    Chronicle<FaultSpan> endedFaults,
    List<FaultSpan> activeFaults,
    Lane<ClientAvailability> clients,
    Lane<ClientAvailability> stalls,
    Lane<LeadershipSpan> leadership,
    Chronicle<TimelineMark> marks) {

  /** How many finished periods each lane keeps. */
  public static final int INTERVALS = 8_192;

  /** How many ended faults are kept. */
  public static final int FAULTS = 1_024;

  /** How many marks are kept. */
  public static final int MARKS = 8_192;

  public static final TimelineState NONE =
      new TimelineState(
          List.of(),
          Chronicle.ofCapacity(FAULTS),
          List.of(),
          Lane.ofCapacity(INTERVALS),
          Lane.ofCapacity(INTERVALS),
          Lane.ofCapacity(INTERVALS),
          Chronicle.ofCapacity(MARKS));

  public TimelineState {
    nodes = List.copyOf(nodes);
    activeFaults = List.copyOf(activeFaults);
  }

  TimelineState withLanes(List<NodeLanes> ofNodes, Lane<LeadershipSpan> ofLeaders) {
    return new TimelineState(ofNodes, endedFaults, activeFaults, clients, stalls, ofLeaders, marks);
  }

  TimelineState withClients(Lane<ClientAvailability> ofClients, Lane<ClientAvailability> ofStalls) {
    return ofClients == clients && ofStalls == stalls
        ? this
        : new TimelineState(
            nodes, endedFaults, activeFaults, ofClients, ofStalls, leadership, marks);
  }

  TimelineState withFaults(Chronicle<FaultSpan> ended, List<FaultSpan> active) {
    return new TimelineState(nodes, ended, active, clients, stalls, leadership, marks);
  }

  /** Adds an event without a duration. */
  public TimelineState plus(TimelineMark mark) {
    return new TimelineState(
        nodes, endedFaults, activeFaults, clients, stalls, leadership, marks.plus(mark));
  }

  public Optional<NodeLanes> lanes(NodeId node) {
    return nodes.stream().filter(lanes -> lanes.node().equals(node)).findFirst();
  }

  /** How long an outage had lasted at this moment, without this machine's sleeps; 0 outside one. */
  public long outageMicrosAt(long micros) {
    return clients.within(0, micros - 1).reversed().stream()
        .filter(each -> each.value() != ClientAvailability.PAUSED)
        .takeWhile(each -> each.value() == ClientAvailability.UNAVAILABLE)
        .mapToLong(each -> Math.min(micros, each.endMicros(micros)) - each.fromMicros())
        .sum();
  }

  /** How long this machine has slept since this moment. */
  public long sleptMicrosSince(long fromMicros) {
    return sleepsSince(fromMicros).mapToLong(TimelineState::length).sum();
  }

  /** The moment at which this machine had been awake for so long since this one. */
  public long afterAwakeFor(long fromMicros, long micros) {
    long end = fromMicros + micros;
    for (Interval<ClientAvailability> sleep : sleepsSince(fromMicros).toList()) {
      end += sleep.fromMicros() < end ? length(sleep) : 0;
    }
    return end;
  }

  private Stream<Interval<ClientAvailability>> sleepsSince(long fromMicros) {
    return clients.within(fromMicros, Long.MAX_VALUE).stream()
        .filter(each -> each.value() == ClientAvailability.PAUSED)
        .filter(each -> each.fromMicros() >= fromMicros);
  }

  private static long length(Interval<?> closed) {
    return closed.endMicros(0) - closed.fromMicros();
  }

  /** The active or ended fault with this id, if it is still kept. */
  public Optional<FaultSpan> fault(String id) {
    return faultsWithin(0, Long.MAX_VALUE).stream().filter(span -> span.id().equals(id)).findAny();
  }

  /** The faults that overlap this range, ordered by start time. */
  public List<FaultSpan> faultsWithin(long fromMicros, long toMicros) {
    List<FaultSpan> found = new ArrayList<>();
    for (int i = endedFaults.size() - 1; i >= 0; i--) {
      FaultSpan fault = endedFaults.get(i);
      if (fault.phaseStartMicros() < fromMicros) {
        break;
      }
      found.add(fault);
    }
    found.addAll(activeFaults);
    found.removeIf(fault -> fault.fromMicros() > toMicros);
    found.sort(Comparator.comparingLong(FaultSpan::fromMicros));
    return found;
  }

  /** Ended faults count too, because one that damages data ends at once. */
  public boolean hasFaultSince(long micros) {
    return faultsWithin(micros, Long.MAX_VALUE).stream()
        .anyMatch(fault -> fault.fromMicros() > micros && fault.phase() != FaultPhase.FAILED);
  }

  /** The marks in this range, in the order of their facts. */
  public List<TimelineMark> marksWithin(long fromMicros, long toMicros) {
    int first = marks.size();
    while (first > 0 && marks.get(first - 1).atMicros() >= fromMicros) {
      first--;
    }
    return marks.subList(first, marks.size()).stream()
        .filter(mark -> mark.atMicros() <= toMicros)
        .toList();
  }
}
