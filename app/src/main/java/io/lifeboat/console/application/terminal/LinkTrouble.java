package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LinksState;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A direction of a link that loses or delays messages.
 *
 * @param lossPercent of the recent messages
 * @param roundTripMs null if no answer came in the last period
 */
record LinkTrouble(NodeId from, NodeId to, int lossPercent, @Nullable Long roundTripMs) {
  /** Healthy nodes answer much faster, even with the work that a request causes. */
  static final long SLOW_MS = 50;

  static List<LinkTrouble> in(ConsoleState state) {
    List<NodeId> ends =
        Stream.concat(state.members().all().stream().sorted(), Stream.of(NodeId.CLIENT)).toList();
    return ends.stream()
        .flatMap(from ->
            ends.stream().filter(to -> !to.equals(from)).map(to -> of(from, to, state.links())))
        .filter(link -> link.lossPercent > 0 || link.isSlowIn(state.system()))
        .toList();
  }

  private static LinkTrouble of(NodeId from, NodeId to, LinksState links) {
    Long micros = links.link(from, to).rttMicros();
    return new LinkTrouble(
        from,
        to,
        links.recentLossPercent(from, to),
        micros == null ? null : (Long) (micros / 1_000));
  }

  private boolean isSlowIn(SystemDescription system) {
    return roundTripMs != null && roundTripMs >= system.roundTripMs(from, to) + SLOW_MS;
  }

  Text describe() {
    return roundTripMs == null
        ? Text.of(TerminalMsg.LINK_LOSS, from, to, lossPercent)
        : Text.of(TerminalMsg.LINK_LOSS_AND_TIME, from, to, lossPercent, roundTripMs);
  }
}
