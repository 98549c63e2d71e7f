package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Chooses the slots that the Paxos logs show. */
final class SlotWindow {
  private static final int DECIDED_SHOWN = 16;

  private SlotWindow() {}

  /** Follows the running node with the oldest hole, whose row would otherwise be out of view. */
  static long firstShown(ConsoleState state) {
    Collection<SlotRow> rows = rows(state);
    long newest = state.nodes().stream().mapToLong(ObservedNode::commitIndex).max().orElse(0);
    long decided =
        state.nodes().stream()
            .filter(node -> node.canParticipate() && !node.cutOff())
            .filter(node ->
                rows.stream()
                    .anyMatch(
                        row -> row.node().equals(node.node()) && row.count(SlotState.HOLE) > 0))
            .mapToLong(ObservedNode::commitIndex)
            .min()
            .orElse(newest);
    return Math.max(1, decided - DECIDED_SHOWN + 1);
  }

  /** The rows of all nodes. The leader's includes what later reports show to be decided. */
  static List<SlotRow> rows(ConsoleState state) {
    return state.logs().slots().rows().values().stream()
        .map(row ->
            row.node().equals(state.service().leader())
                ? decidedUpTo(row, state.logOf(row.node()).commitIndex())
                : row)
        .toList();
  }

  private static SlotRow decidedUpTo(SlotRow row, long decided) {
    return SlotRow.of(
        row.node(),
        Math.max(row.first(), decided - SlotRow.MOST + 1),
        Math.max(row.last(), decided),
        slot ->
            slot <= decided && row.at(slot) != SlotState.NO_OP
                ? SlotState.DECIDED
                : Objects.requireNonNull(row.at(slot)));
  }
}
