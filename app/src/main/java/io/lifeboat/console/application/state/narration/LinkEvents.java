package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Describes changes of links. Changes by one command are combined into one line. */
final class LinkEvents {
  private LinkEvents() {}

  static EventText cut(NarrationContext context, Fact.LinkCut f) {
    FactGroup group = group(context, FactGroup.Kind.CUT, new Link(f.from(), f.to()), List.of());
    Text title =
        group.links().size() == 1
            ? Text.of(FactsMsg.LINK_CUT, Wording.of(f.from()), Wording.of(f.to()))
            : Text.of(FactsMsg.LINKS_CUT, LinkFormatter.of(group.links()), group.links().size());
    Text reason = Text.of(FactsMsg.LINK_CUT_WHY, describeReachability(context, group.links()));
    return event(context, group, Severity.ABNORMAL, title, reason);
  }

  static EventText healed(NarrationContext context, Fact.LinkHealed f) {
    FactGroup group = group(context, FactGroup.Kind.HEALED, new Link(f.from(), f.to()), List.of());
    Text title =
        group.links().size() == 1
            ? Text.of(FactsMsg.LINK_HEALED, Wording.of(f.from()), Wording.of(f.to()))
            : Text.of(FactsMsg.LINKS_HEALED, LinkFormatter.of(group.links()));
    Text reason = Text.of(FactsMsg.LINK_HEALED_WHY, describeReachability(context, group.links()));
    return event(context, group, Severity.NORMAL, title, reason);
  }

  static EventText disturbed(NarrationContext context, Fact.LinkDisturbed f) {
    FactGroup group =
        group(context, FactGroup.Kind.DISTURBED, new Link(f.from(), f.to()), f.disturbances());
    boolean one = group.links().size() == 1;
    Object where = LinkFormatter.of(group.links());
    if (f.disturbances().isEmpty()) {
      Text title =
          one
              ? Text.of(FactsMsg.LINK_UNDISTURBED, Wording.of(f.from()), Wording.of(f.to()))
              : Text.of(FactsMsg.LINKS_UNDISTURBED, where);
      return event(context, group, Severity.NORMAL, title, Text.of(FactsMsg.LINK_UNDISTURBED_WHY));
    }
    Object what = LinkFormatter.of(f.disturbances());
    Text title =
        one
            ? Text.of(FactsMsg.LINK_DISTURBED, Wording.of(f.from()), Wording.of(f.to()), what)
            : Text.of(FactsMsg.LINKS_DISTURBED, where, what);
    return event(context, group, Severity.ABNORMAL, title, Text.of(FactsMsg.LINK_DISTURBED_WHY));
  }

  /**
   * Groups equal changes that one command makes to several links. Without a command, each change is
   * separate.
   */
  private static FactGroup group(
      NarrationContext context, FactGroup.Kind kind, Link link, List<?> effect) {
    CommandId cause = context.record().cause();
    Object common =
        cause == null ? (Object) context.record().sequence() : Objects.requireNonNull(cause);
    return context.group(FactGroup.Key.of(kind, common, effect)).with(link);
  }

  private static EventText event(
      NarrationContext context, FactGroup group, Severity severity, Text title, Text reason) {
    Set<NodeId> nodes = new HashSet<>();
    for (Link link : group.links()) {
      nodes.add(link.from());
      nodes.add(link.to());
    }
    return EventText.of(Category.LINK, severity, title, reason, nodes)
        .withCauses(
            context
                .commandAsCause()
                .withLast(reported ->
                    reported.fact() instanceof Fact.FaultChanged
                        && Objects.equals(reported.record().cause(), context.record().cause())))
        .withGroup(group);
  }

  /**
   * Which nodes are isolated, whether a cut affects only one direction, and how many nodes can work
   * together.
   */
  private static Text describeReachability(NarrationContext context, Set<Link> links) {
    Topology topology = context.after().topology();
    NodeId leader = context.after().service().leader();
    Text counted =
        Text.of(
            FactsMsg.REACH_QUORUM,
            topology.voters().isEmpty() ? 0 : topology.availableCount(leader),
            topology.voters().size(),
            topology.quorum());
    if (links.size() == 1) {
      Link only = links.iterator().next();
      boolean oneWay =
          topology.cut().contains(only)
              && !topology.cut().contains(new Link(only.to(), only.from()));
      return oneWay
          ? joinSentences(
              Text.of(FactsMsg.ONE_WAY, Wording.of(only.from()), Wording.of(only.to())), counted)
          : counted;
    }
    Set<NodeId> cutOff = new TreeSet<>();
    for (ObservedNode node : context.after().nodes()) {
      if (node.cutOff() && links.stream().anyMatch(link -> link.from().equals(node.node()))) {
        cutOff.add(node.node());
      }
    }
    return cutOff.isEmpty()
        ? counted
        : joinSentences(
            Text.of(FactsMsg.REACH_CUT_OFF, Wording.of(cutOff), cutOff.size()), counted);
  }
}
