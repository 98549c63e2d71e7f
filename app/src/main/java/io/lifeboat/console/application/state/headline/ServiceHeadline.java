package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.Reserve;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Objects;
import java.util.Optional;

/** Says how the cluster is doing at this moment. */
final class ServiceHeadline {
  private ServiceHeadline() {}

  /** The members that run and answer. */
  static int runningCount(ConsoleState state) {
    return (int)
        state.nodes().stream()
            .filter(ObservedNode::isAvailable)
            .filter(node -> state.members().isMember(node.node()))
            .count();
  }

  /** Who leads, for a headline without an event. */
  static Text describeLeader(ConsoleState state) {
    return describeObstacle(state)
        .orElseGet(() ->
            Text.of(
                HeadlineMsg.NORMAL,
                leader(state),
                runningCount(state),
                state.members().all().size()));
  }

  private static NodeId leader(ConsoleState state) {
    return Objects.requireNonNull(state.service().leader());
  }

  static boolean isCutFromClients(NodeId leader, ConsoleState state) {
    return !state.topology().isLinked(NodeId.CLIENT, leader);
  }

  /** Whether clients are not served although a leader is ready. */
  static boolean isUnserved(ConsoleState state) {
    return state.service().leaderReady() && state.service().downSinceMicros() != null;
  }

  /** Why no leader is ready; empty if one is. */
  static Optional<Text> describeMissingLeader(ConsoleState state) {
    ServiceState service = state.service();
    if (service.marginKnown() && service.margin() < 0) {
      return Optional.of(
          Text.of(HeadlineMsg.NO_QUORUM, service.available(), service.voters(), service.quorum()));
    }
    if (service.leader() == null) {
      return Optional.of(Text.of(HeadlineMsg.ELECTING));
    }
    return service.leaderReady()
        ? Optional.empty()
        : Optional.of(Text.of(HeadlineMsg.NOT_READY, leader(state)));
  }

  static Optional<Text> describeObstacle(ConsoleState state) {
    return describeMissingLeader(state)
        .or(() ->
            Optional.of(leader(state))
                .filter(leader -> isCutFromClients(leader, state))
                .map(leader -> Text.of(HeadlineMsg.CLIENTS_CUT, leader)));
  }

  /** An event and its consequence, unless the sentence about the clients says that. */
  static Text withEffect(Text event, ConsoleState state) {
    return describeObstacle(state)
        .or(() ->
            ClientsHeadline.isKnown(state) ? Optional.empty() : Optional.of(describeMargin(state)))
        .map(effect -> Wording.joinSentences(event, effect))
        .orElse(event);
  }

  private static Text describeMargin(ConsoleState state) {
    ServiceState service = state.service();
    if (!service.marginKnown() || service.status() == ServiceStatus.UNKNOWN) {
      return Text.of(HeadlineMsg.ELECTED_UNTIMED, leader(state));
    }
    int margin = Reserve.marginOf(state);
    return margin == 0
        ? Text.of(HeadlineMsg.GOES_ON_NO_MARGIN)
        : Text.of(HeadlineMsg.GOES_ON, margin);
  }
}
