package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.ServiceView;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/** Says how the cluster is doing at this moment. */
final class ServiceHeadline {
  private ServiceHeadline() {}

  /** The members that run and answer. */
  static int runningCount(ConsoleState state) {
    return (int)
        state.nodes().stream()
            .filter(NodeView::isAvailable)
            .filter(node -> state.members().isMember(node.node()))
            .count();
  }

  /** Who leads, for a headline without an event. */
  static Text describeLeader(ConsoleState state) {
    NodeId leader = state.service().leader();
    if (leader == null
        || (!isUnserved(state)
            && (isCutFromClients(leader, state) || WriteRefusal.of(state).isPresent()))) {
      return describeEffect(state);
    }
    return isUnserved(state)
        ? Text.of(HeadlineMsg.LEADS_UNSERVED, leader)
        : Text.of(HeadlineMsg.NORMAL, leader, runningCount(state), state.members().all().size());
  }

  static boolean isCutFromClients(NodeId leader, ConsoleState state) {
    return !state.topology().isLinked(NodeId.CLIENT, leader);
  }

  /** Whether clients are not served although a leader is ready. */
  static boolean isUnserved(ConsoleState state) {
    return state.service().leaderReady() && state.service().downSinceMicros() != null;
  }

  /** The consequence of an event for the cluster. */
  static Text describeEffect(ConsoleState state) {
    ServiceView service = state.service();
    if (service.marginKnown() && service.margin() < 0) {
      return Text.of(
          HeadlineMsg.NO_QUORUM, service.available(), service.voters(), service.quorum());
    }
    NodeId leader = service.leader();
    if (leader == null) {
      return Text.of(HeadlineMsg.ELECTING);
    }
    if (!service.leaderReady()) {
      return Text.of(HeadlineMsg.NOT_READY, leader);
    }
    if (service.status() == ServiceStatus.DOWN) {
      return Text.of(HeadlineMsg.SERVICE_DOWN);
    }
    if (isCutFromClients(leader, state)) {
      return Text.of(HeadlineMsg.CLIENTS_CUT, leader);
    }
    Optional<WriteRefusal> refusal = WriteRefusal.of(state);
    if (refusal.isPresent()) {
      return refusal.get().sentence();
    }
    if (!service.marginKnown() || service.status() == ServiceStatus.UNKNOWN) {
      return Text.of(HeadlineMsg.ELECTED_UNTIMED, leader);
    }
    if (state.isDegraded()) {
      return TrafficHeadline.describe(state);
    }
    return service.margin() == 0
        ? Text.of(HeadlineMsg.GOES_ON_NO_MARGIN)
        : Text.of(HeadlineMsg.GOES_ON, service.margin());
  }
}
