package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;

/** Describes a node's role. */
public final class NodeFormatter {

  private NodeFormatter() {}

  /** The node's role or process state, plus "cut off" if that applies. */
  public static Text role(ObservedNode node) {
    if (node.status() != NodeStatus.RUNNING) {
      return status(node.status());
    }
    if (node.staleLeader()) {
      return Text.of(FactsMsg.ROLE_STALE_LEADER);
    }
    if (node.unreachable()) {
      return Text.of(FactsMsg.ROLE_NO_ANSWER, role(node.role()));
    }
    if (node.cutOff()) {
      return Text.of(FactsMsg.ROLE_CUT_OFF, role(node.role()));
    }
    if (node.role() == Role.LEADER && !node.ready()) {
      return Text.of(FactsMsg.ROLE_LEADER_NOT_READY);
    }
    return role(node.role());
  }

  /** The role alone. */
  public static Text role(Role role) {
    return Wording.of(role).capitalised();
  }

  public static Text status(NodeStatus status) {
    return Text.of(
        switch (status) {
          case NEW -> FactsMsg.STATUS_NEW;
          case STARTING -> FactsMsg.STATUS_STARTING;
          case RUNNING -> FactsMsg.STATUS_RUNNING;
          case FROZEN -> FactsMsg.STATUS_FROZEN;
          case STOPPED -> FactsMsg.STATUS_STOPPED;
          case KILLED -> FactsMsg.STATUS_KILLED;
          case QUARANTINED -> DetectionMsg.STATUS_QUARANTINED;
          case REMOVED -> FactsMsg.STATUS_REMOVED;
        });
  }
}
