package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The logs of all nodes at one moment, ready to be drawn.
 *
 * @param rows one for each node, always ordered by number
 * @param reference the node whose log the others are compared with, or null when none is known
 * @param leads whether that node is the leader; otherwise its log is the most up-to-date one (Raft
 *     §5.4.1)
 * @param term the term of that leader, or of the last entry of that log
 */
record LogViewModel(
    List<Row> rows, LogBounds bounds, @Nullable NodeId reference, boolean leads, long term) {

  static final LogViewModel NONE = new LogViewModel(List.of(), new LogBounds(1, 1), null, false, 0);

  /**
   * One node's log.
   *
   * @param differences where it differs from the reference
   */
  record Row(
      NodeId node,
      Text role,
      boolean running,
      boolean leads,
      boolean wiped,
      NodeLog log,
      List<LogDifference> differences) {

    boolean differsAt(long index) {
      return differences.stream().anyMatch(d -> d.contains(index));
    }
  }

  LogViewModel {
    rows = List.copyOf(rows);
  }

  static LogViewModel of(ConsoleState state) {
    if (state.nodes().isEmpty()) {
      return NONE;
    }
    NodeId leader = state.service().leader();
    boolean leads = leader != null && state.logOf(leader).isShapeKnown();
    NodeId reference = leads ? leader : mostUpToDate(state).map(NodeLog::node).orElse(null);
    NodeLog compared = reference == null ? null : state.logOf(reference);
    List<Row> rows = new ArrayList<>();
    for (ObservedNode node : state.nodes()) {
      rows.add(row(node, state, compared));
    }
    long first = state.logs().firstIndex();
    long term =
        leads ? state.service().term() : compared == null ? 0 : lastTerm(compared).orElse(0);
    return new LogViewModel(
        rows, new LogBounds(first, state.logs().lastIndex()), reference, leads, term);
  }

  private static Row row(ObservedNode node, ConsoleState state, @Nullable NodeLog compared) {
    NodeLog log = state.logOf(node.node());
    boolean same = compared == null || compared.node().equals(node.node());
    return new Row(
        node.node(),
        NodeFormatter.role(node),
        node.status() == NodeStatus.RUNNING,
        node.node().equals(state.service().leader()),
        state.detection().filesOf(node.node()).isDiskEmpty(),
        log,
        same ? List.of() : LogDifference.of(log, Objects.requireNonNull(compared)));
  }

  /** The log that would win an election against all others that can take part (Raft §5.4.1). */
  private static Optional<NodeLog> mostUpToDate(ConsoleState state) {
    boolean anyRuns = state.nodes().stream().anyMatch(ObservedNode::canParticipate);
    return state.nodes().stream()
        .filter(node -> node.canParticipate() || !anyRuns)
        .map(node -> state.logOf(node.node()))
        .filter(NodeLog::isShapeKnown)
        .max(
            Comparator.comparingLong((NodeLog log) -> lastTerm(log).orElse(0))
                .thenComparingLong(NodeLog::lastIndex));
  }

  private static OptionalLong lastTerm(NodeLog log) {
    return log.termAt(log.lastIndex());
  }

  Optional<Row> row(NodeId node) {
    return rows.stream().filter(row -> row.node().equals(node)).findFirst();
  }

  /** The number of ranges that differ from the reference, across all nodes. */
  int differenceCount() {
    return rows.stream().mapToInt(row -> row.differences().size()).sum();
  }

  /** The first difference after this index, or else the first of all. */
  Optional<LogDifference> differenceAfter(long index) {
    List<LogDifference> all =
        rows.stream()
            .flatMap(row -> row.differences().stream())
            .sorted(Comparator.comparingLong(LogDifference::from))
            .toList();
    return all.stream()
        .filter(difference -> difference.from() > index)
        .findFirst()
        .or(() -> all.stream().findFirst());
  }
}
