package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.narration.KindNames;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks for faults on links: whether the ends exist, and whether there are enough nodes for a
 * shape.
 */
final class LinkChecks {
  private LinkChecks() {}

  static Availability checkIsolate(NodeId node, ConsoleState state) {
    if (state.node(node).filter(each -> each.status() == NodeStatus.REMOVED).isPresent()) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_REMOVED, node);
    }
    boolean already = state.topology().withIsolated(node).cut().equals(state.cutLinks());
    return already
        ? refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_ISOLATED_ALREADY, node)
        : ALLOWED;
  }

  static Availability requireIsolated(NodeView node, ConsoleState state) {
    return state.isIsolated(node)
        ? ALLOWED
        : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOT_ISOLATED, node.node());
  }

  static Availability checkPartition(NemesisCommand.PartitionNodes c, ConsoleState state) {
    if (c.groupA().isEmpty() || c.groupB().isEmpty()) {
      return refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_GROUP_EMPTY);
    }
    Set<NodeId> all = new HashSet<>(c.groupA());
    all.addAll(c.groupB());
    for (NodeId id : all.stream().sorted().toList()) {
      if (!exists(id, state)) {
        return NodeChecks.noSuchNode(id);
      }
      if (c.groupA().contains(id) && c.groupB().contains(id)) {
        return refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_GROUP_OVERLAP, Wording.of(id));
      }
    }
    return ALLOWED;
  }

  static Availability checkBridge(NodeId bridge, ConsoleState state) {
    return state.members().all().size() < LinkShapes.LEAST_FOR_BRIDGE
        ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_BRIDGE, LinkShapes.LEAST_FOR_BRIDGE)
        : NodeChecks.of(bridge, state, _ -> ALLOWED);
  }

  static Availability checkRing(ConsoleState state) {
    return state.members().all().size() < LinkShapes.LEAST_FOR_RING
        ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_RING, LinkShapes.LEAST_FOR_RING)
        : ALLOWED;
  }

  /**
   * Checks that there is at least one link, that both ends of each exist, and that messages of
   * these kinds can occur on one of them.
   */
  static Availability checkLinks(Set<Link> links, Set<MessageKind> kinds, ConsoleState state) {
    if (links.isEmpty()) {
      return refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_NO_LINKS);
    }
    for (Link link : links) {
      if (link.from().equals(link.to())) {
        return refused(
            FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_LINK_TO_ITSELF, Wording.of(link.from()));
      }
      for (NodeId end : List.of(link.from(), link.to())) {
        if (!exists(end, state)) {
          return NodeChecks.noSuchNode(end);
        }
      }
    }
    boolean onlyTheClients =
        links.stream().allMatch(link -> link.from().isClient() || link.to().isClient());
    return onlyTheClients && !kinds.isEmpty() && !kinds.contains(MessageKind.CLIENT)
        ? refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_KIND_OF_CLIENT)
        : ALLOWED;
  }

  private static boolean exists(NodeId endpoint, ConsoleState state) {
    return endpoint.isClient() || state.node(endpoint).isPresent();
  }

  // Single messages

  static Availability checkCatchMessage(NemesisCommand.CatchMessage c, ConsoleState state) {
    return c.action() == MessageAction.RELEASE
        ? refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_ACTION, KindNames.verb(c.action()))
        : checkLinks(Set.of(new Link(c.from(), c.to())), Set.of(c.kind()), state);
  }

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
        ? refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_HELD_ALREADY, id)
        : ALLOWED;
  }
}
