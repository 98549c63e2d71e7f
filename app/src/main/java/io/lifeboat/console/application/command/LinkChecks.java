package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.Set;

/** Declines faults on links and messages that would change nothing. */
final class LinkChecks {
  private LinkChecks() {}

  static Availability checkIsolate(NodeId node, ConsoleState state) {
    if (state.node(node).filter(each -> each.status() == NodeStatus.REMOVED).isPresent()) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_REMOVED, node);
    }
    boolean already = state.topology().withIsolated(node).cut().equals(state.cutLinks());
    return already
        ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_ISOLATED_ALREADY, node)
        : ALLOWED;
  }

  static Availability requireIsolated(ObservedNode node, ConsoleState state) {
    return state.isIsolated(node)
        ? ALLOWED
        : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOT_ISOLATED, node.node());
  }

  /** Messages of these kinds must be able to occur on one of the links. */
  static Availability checkKinds(Set<Link> links, Set<MessageKind> kinds) {
    boolean onlyTheClients =
        links.stream().allMatch(link -> link.from().isClient() || link.to().isClient());
    return onlyTheClients && !kinds.isEmpty() && !kinds.contains(MessageKind.CLIENT)
        ? refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_KIND_OF_CLIENT)
        : ALLOWED;
  }

  // Single messages

  /** The message must be in flight, unless the list of these messages is incomplete. */
  static Availability checkMessageAction(NemesisCommand.ActOnMessage c, ConsoleState state) {
    Object id = Long.toString(c.message());
    InFlightMessage message = state.links().message(c.message()).orElse(null);
    if (message == null) {
      boolean allKnown = state.links().inFlightTotal() <= state.links().inFlight().size();
      return allKnown
          ? refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOT_IN_FLIGHT, id)
          : ALLOWED;
    }
    if (c.action() == MessageAction.DUPLICATE && message.answer()) {
      return refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_DUPLICATE_ANSWER, id);
    }
    return c.action() == MessageAction.HOLD && message.dueMicros() == null
        ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_HELD_ALREADY, id)
        : ALLOWED;
  }
}
