package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A rule in the matrix of links. Its evidence is that messages were affected. */
public class LinkInjection implements Injection {
  private final FaultContext context;

  protected LinkInjection(FaultContext context) {
    this.context = context;
  }

  /** Cuts these links for all messages. */
  static CompletableFuture<Outcome> cut(
      FaultContext context, List<NodeId> targets, Set<Link> links) {
    return new LinkInjection(context)
        .begin(targets, id -> new LinkFaultRule(id, links, Set.of(), LinkEffect.CUT, false));
  }

  /** Disturbs all links of a node or of the client, also those to nodes that are added later. */
  static CompletableFuture<Outcome> around(FaultContext context, NodeId end, LinkEffect effect) {
    Set<NodeId> others = new HashSet<>(context.cluster.network.endpoints());
    others.remove(end);
    Set<Link> links = LinkShapes.between(Set.of(end), others);
    return new Around(context, end)
        .begin(List.of(end), id -> new LinkFaultRule(id, links, Set.of(), effect, false));
  }

  /** The ends of these links, in order. */
  static List<NodeId> endsOf(Set<Link> links) {
    return links.stream().flatMap(it -> Stream.of(it.from(), it.to())).distinct().sorted().toList();
  }

  /**
   * Registers the fault and adds its rule.
   *
   * @param rule takes the id of the fault
   */
  public CompletableFuture<Outcome> begin(
      List<NodeId> targets, Function<String, LinkFaultRule> rule) {
    String id = context.register(targets, this).id();
    LinkChanges.update(context.cluster, matrix -> matrix.with(rule.apply(id)), context.id);
    context.markRunning();
    return Outcomes.ok();
  }

  @Override
  public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    LinkChanges.update(context.cluster, matrix -> matrix.without(fault.id()), cause);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
    return context
        .cluster
        .network
        .matrix()
        .rule(fault.id())
        .map(rule -> evidence(rule.impact()))
        .orElse(null);
  }

  protected @Nullable Phrase evidence(LinkFaultRule.Impact impact) {
    return impact.hasAny() ? impact.toPhrase() : null;
  }

  private static final class Around extends LinkInjection {
    private final NodeId end;

    Around(FaultContext context, NodeId end) {
      super(context);
      this.end = end;
    }

    @Override
    public void onEndpointAdded(ActiveFault fault, NodeId added, CommandId cause) {
      if (!added.equals(end)) {
        Set<Link> more = LinkShapes.between(Set.of(end), Set.of(added));
        LinkChanges.update(
            super.context.cluster,
            matrix ->
                matrix
                    .rule(fault.id())
                    .map(rule -> matrix.with(rule.withAdditionalLinks(more)))
                    .orElse(matrix),
            cause);
      }
    }
  }
}
