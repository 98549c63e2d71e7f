package io.lifeboat.console.ui.log;

import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import java.util.Collection;

/** Chooses the slots that the Paxos logs show. */
final class SlotWindow {
  private static final int DECIDED_SHOWN = 16;

  private SlotWindow() {}

  /** Follows the running node with the oldest hole, whose row would otherwise be out of view. */
  static long firstShown(ConsoleState state) {
    Collection<SlotRow> rows = state.logs().slots().rows().values();
    long newest = state.nodes().stream().mapToLong(NodeView::commitIndex).max().orElse(0);
    long decided =
        state.nodes().stream()
            .filter(node -> node.canParticipate() && !node.cutOff())
            .filter(
                node ->
                    rows.stream()
                        .anyMatch(
                            row -> row.node().equals(node.node()) && row.count(SlotState.HOLE) > 0))
            .mapToLong(NodeView::commitIndex)
            .min()
            .orElse(newest);
    return Math.max(1, decided - DECIDED_SHOWN + 1);
  }
}
