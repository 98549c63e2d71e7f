package io.lifeboat.cluster.nemesis.network;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the new connections of a node. Any two running processes count as connected, so a link is
 * lost only when the process at one of its ends is replaced.
 */
public final class RefuseConnections extends Fault<NemesisCommand.RefuseConnections> {

  public RefuseConnections() {
    super(
        describe(NemesisCommand.RefuseConnections.class, Targets.NODE, FaultKind.CONNECTIONS)
            .when(Precondition.RUNNING)
            .once()
            .awaitsNode()
            .diagnosedAs("connections-refused")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.RefuseConnections command) {
    Refusal refusal = new Refusal(context);
    context.register(context.targets(), refusal);
    // A link that another fault has broken cannot be connected again while this one lasts.
    Set<Link> broken = refusal.allLost();
    broken.retainAll(refusal.linksTo(context.cluster.network.endpoints()));
    refusal.lose(broken);
    context.markRunning();
    return Outcomes.ok();
  }

  private static final class Refusal implements Injection {
    private final FaultContext context;
    private final ClusterContext cluster;
    private final NodeId node;
    private final Set<Link> lost = new HashSet<>();

    /** The links lost since the last reported refusal. */
    private final Set<Link> unreported = new HashSet<>();

    Refusal(FaultContext context) {
      this.context = context;
      this.cluster = context.cluster;
      this.node = context.node();
    }

    /** The links that all refusing nodes have lost so far. */
    private Set<Link> allLost() {
      return context.faults.injections(Refusal.class).values().stream()
          .flatMap(each -> each.lost.stream())
          .collect(Collectors.toCollection(HashSet::new));
    }

    private Set<Link> linksTo(Set<NodeId> peers) {
      Set<NodeId> others = new HashSet<>(peers);
      others.remove(node);
      return LinkShapes.between(Set.of(node), others);
    }

    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
      lose(
          linksTo(
              handle.node().equals(node) ? cluster.network.endpoints() : Set.of(handle.node())));
    }

    /** The links are also cut, so that everything that asks for the topology sees them as down. */
    private void lose(Set<Link> more) {
      lost.addAll(more);
      unreported.addAll(more);
      if (!more.isEmpty()) {
        cluster.network.setRefusedLinks(allLost());
        LinkChanges.update(
            cluster,
            matrix -> matrix.with(context.faultId(), ImmutableSet.copyOf(lost)),
            context.id);
      }
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      cluster.network.setRefusedLinks(allLost());
      LinkChanges.update(cluster, matrix -> matrix.without(fault.id()), cause);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onTraffic(ActiveFault fault, List<LinkCount> counted) {
      Optional<LinkCount> refused = counted.stream().filter(this::isNewRefusal).findFirst();
      if (refused.isPresent()) {
        LinkCount link = refused.get();
        unreported.clear();
        NodeId peer = link.from().equals(node) ? link.to() : link.from();
        cluster.publish(
            new Fact.ConnectionRefused(node, peer, RefusalReason.NO_NEW_CONNECTIONS),
            fault.cause());
        context.markVerified(
            Explanation.MESSAGES_REFUSED.of(link.refused(), link.from(), link.to()));
      }
    }

    /** A node without a process refuses connections without this fault. */
    private boolean isNewRefusal(LinkCount link) {
      return link.refused() > 0
          && unreported.contains(new Link(link.from(), link.to()))
          && cluster.find(link.to()).filter(handle -> handle.process() != null).isPresent();
    }
  }
}
