package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The last entries of every log, in columns that mean the same index in every row.
 *
 * @param rows one for each node that is not removed
 * @param isBroken whether entries are left out between the two halves of the columns
 */
record LogTails(List<Row> rows, boolean isBroken) {

  /** What one node has at one index. */
  enum Entry {
    NONE,
    /** Committed in the term of the present leader, on a node that is running. */
    CURRENT,
    /** Committed in an earlier term. Neighbouring terms alternate between the two. */
    EARLIER,
    EARLIER_STILL,
    UNCOMMITTED,
    /** The log that the others are compared with has another entry here. */
    CONFLICT
  }

  /**
   * One node's log.
   *
   * @param differs whether its replica is known to be damaged or to differ, which says nothing
   *     about its entries
   */
  record Row(
      NodeId node,
      List<Entry> entries,
      Text checksum,
      boolean differs,
      boolean runs,
      long lastIndex,
      Text description) {}

  static LogTails of(ConsoleState state, int columns) {
    List<ObservedNode> nodes =
        state.nodes().stream().filter(node -> node.status() != NodeStatus.REMOVED).toList();
    List<Long> indices = indices(state, nodes, columns);
    LogViewModel compared = LogViewModel.of(state);
    return new LogTails(
        nodes.stream().map(node -> row(state, node, indices, compared)).toList(),
        indices.getLast() - indices.getFirst() >= columns);
  }

  /**
   * The indices to show. If a log has stayed far behind, the left half shows its end, and the
   * entries between the halves are left out.
   */
  private static List<Long> indices(ConsoleState state, List<ObservedNode> nodes, int columns) {
    long end =
        nodes.stream().mapToLong(node -> state.logOf(node.node()).lastIndex()).max().orElse(0);
    long shortest =
        nodes.stream()
            .filter(node -> isLagging(node, state, end))
            .mapToLong(node -> state.logOf(node.node()).lastIndex())
            .max()
            .orElse(end);
    long first = Math.max(1, end - columns + 1);
    int left = shortest < first ? columns / 2 : 0;
    long leftFirst = Math.max(1, shortest - left + 1);
    return LongStream.range(0, columns)
        .map(i -> i < left ? leftFirst + i : first + i)
        .boxed()
        .toList();
  }

  /** Nodes report at different moments, so a follower that keeps up may seem a little behind. */
  private static boolean isLagging(ObservedNode node, ConsoleState state, long end) {
    long last = state.logOf(node.node()).lastIndex();
    return last > 0 && (!node.isAvailable() || end - last > state.client().acknowledgedPerSecond());
  }

  private static Row row(
      ConsoleState state, ObservedNode node, List<Long> indices, LogViewModel compared) {
    NodeLog log = state.logOf(node.node());
    ReplicaChecksum replica = ReplicaChecksum.of(state, node);
    LogViewModel.Row whole = compared.row(node.node()).orElseThrow();
    boolean differs = replica.standing().isTrouble();
    Text checksum = replica.brief();
    return new Row(
        node.node(),
        indices.stream()
            .map(index -> whole.differsAt(index) ? Entry.CONFLICT : entry(state, node, log, index))
            .toList(),
        checksum,
        differs,
        node.canParticipate(),
        log.lastIndex(),
        Text.of(PictureMsg.LOGS_ROW, node.node(), log.lastIndex(), log.commitIndex(), checksum));
  }

  private static Entry entry(ConsoleState state, ObservedNode node, NodeLog log, long index) {
    if (index > log.lastIndex()) {
      return Entry.NONE;
    }
    NodeId leader = state.service().leader();
    if (state.run().algorithm() == Algorithm.PAXOS) {
      return slot(state.logs().slots().rows().get(node.node()), node, log, index, leader != null);
    }
    if (!state.run().engine().has(EngineKind.Trait.VISIBLE_LOG)) {
      // The terms of its entries are not known.
      return index > log.commitIndex()
          ? Entry.UNCOMMITTED
          : slot(null, node, log, index, leader != null);
    }
    if (index > log.commitIndex()) {
      return Entry.UNCOMMITTED;
    }
    OptionalLong term = log.termAt(index);
    long age = state.service().term() - term.orElse(0);
    if (age == 0 && leader != null && node.canParticipate()) {
      return Entry.CURRENT;
    }
    return term.isEmpty() || age == 0 || age % 2 == 1 ? Entry.EARLIER : Entry.EARLIER_STILL;
  }

  /** A decree has no ballot, so only the state of its slot is shown. */
  private static Entry slot(
      @Nullable SlotRow row, ObservedNode node, NodeLog log, long index, boolean isLed) {
    SlotState slot =
        index <= log.commitIndex() ? SlotState.DECIDED : row == null ? null : row.at(index);
    return switch (slot) {
      case DECIDED, NO_OP -> isLed && node.isAvailable() ? Entry.CURRENT : Entry.EARLIER;
      case ACCEPTED -> Entry.UNCOMMITTED;
      case HOLE -> Entry.NONE;
      case null -> Entry.NONE;
    };
  }
}
