package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LinkState;
import io.lifeboat.console.ui.kit.action.Endpoints;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The matrix of links and the list of messages in flight.
 *
 * @param endpoints in the order of rows and columns, the client last
 * @param inFlightTotal how many messages are in flight; the list has the oldest of them
 */
record LinksViewModel(
    List<NodeId> endpoints, Map<Link, Cell> cells, long inFlightTotal, List<InFlightRow> inFlight) {
  private static final double MICROS_PER_MS = 1_000.0;
  private static final double MS_PER_SECOND = 1_000.0;

  LinksViewModel {
    endpoints = List.copyOf(endpoints);
    cells = Map.copyOf(cells);
    inFlight = List.copyOf(inFlight);
  }

  /**
   * One direction.
   *
   * @param rttMs mean time from a request to its answer; null when it is not known
   * @param perSecond messages in the last period; null when none has been counted
   * @param lossPercent how many of the recent messages were lost
   */
  record Cell(
      Set<LinkMark> marks, @Nullable Double rttMs, @Nullable Double perSecond, int lossPercent) {}

  /**
   * A message that a fault delays or holds.
   *
   * @param waitedMs the time since it was sent
   * @param dueMs the time until it arrives; null while it is held
   */
  record InFlightRow(InFlightMessage message, long waitedMs, @Nullable Long dueMs) {
    long id() {
      return message.id();
    }
  }

  static LinksViewModel of(ConsoleState state) {
    List<NodeId> endpoints = state.nodes().isEmpty() ? List.of() : Endpoints.all(state);
    Map<Link, Cell> cells = new LinkedHashMap<>();
    for (NodeId from : endpoints) {
      for (NodeId to : endpoints) {
        if (!from.equals(to)) {
          cells.put(new Link(from, to), cell(from, to, state));
        }
      }
    }
    return new LinksViewModel(
        endpoints,
        cells,
        state.links().inFlightTotal(),
        state.links().inFlight().stream()
            .map(message -> flight(message, state.nowMicros()))
            .toList());
  }

  private static Cell cell(NodeId from, NodeId to, ConsoleState state) {
    LinkState link = state.links().link(from, to);
    long periodMs = state.traffic().periodMs();
    Long rtt = link.rttMicros();
    return new Cell(
        LinkMark.of(link),
        rtt == null ? null : rtt / MICROS_PER_MS,
        periodMs == 0 ? null : link.last().sum() * MS_PER_SECOND / periodMs,
        state.links().recentLossPercent(from, to));
  }

  private static InFlightRow flight(InFlightMessage message, long nowMicros) {
    Long due = message.dueMicros();
    return new InFlightRow(
        message,
        Math.max(0, (nowMicros - message.sinceMicros()) / 1_000),
        due == null ? null : Math.max(0, (due - nowMicros) / 1_000));
  }
}
