package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the new connections of a node. Any two running processes count as connected, so a link is
 * lost only when the process at one of its ends is replaced. Runs on the conductor's thread.
 */
public final class ConnectionFaults {
  private final ClusterContext context;
  private final FaultLifecycle faults;
  private final LinkFaults links;

  /** The links that each refusing node has lost so far. */
  private final Map<NodeId, Set<Link>> lost = new HashMap<>();

  public ConnectionFaults(ClusterContext context, FaultLifecycle faults, LinkFaults links) {
    this.context = context;
    this.faults = faults;
    this.links = links;
  }

  public CompletableFuture<Outcome> refuse(CommandId id, NodeHandle handle, long durationMs) {
    if (lost.containsKey(handle.node())) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, handle.node());
    }
    Refusal refusal = new Refusal(handle.node());
    ActiveFault fault =
        faults.register(FaultKind.CONNECTIONS, List.of(handle.node()), id, durationMs, refusal);
    // A link that another fault has broken cannot be connected again while this one lasts.
    Set<Link> broken = allLost();
    broken.retainAll(refusal.linksTo(context.network.endpoints()));
    refusal.lose(fault, broken);
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  private Set<Link> allLost() {
    return lost.values().stream()
        .flatMap(Set::stream)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private final class Refusal implements FaultLifecycle.Injection {
    private final NodeId node;

    /** The links lost since the last reported refusal. */
    private final Set<Link> unreported = new HashSet<>();

    Refusal(NodeId node) {
      this.node = node;
    }

    private Set<Link> linksTo(Set<NodeId> peers) {
      Set<NodeId> others = new HashSet<>(peers);
      others.remove(node);
      return LinkShapes.between(Set.of(node), others);
    }

    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
      lose(
          fault,
          linksTo(
              handle.node().equals(node) ? context.network.endpoints() : Set.of(handle.node())));
    }

    /** The links are also cut, so that everything that asks for the topology sees them as down. */
    private void lose(ActiveFault fault, Set<Link> more) {
      Set<Link> own = lost.computeIfAbsent(node, _ -> new HashSet<>());
      own.addAll(more);
      unreported.addAll(more);
      if (!more.isEmpty()) {
        context.network.setRefusedLinks(allLost());
        links.updateMatrix(matrix -> matrix.with(fault.id(), Set.copyOf(own)), fault.cause());
      }
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      lost.remove(node);
      context.network.setRefusedLinks(allLost());
      links.updateMatrix(matrix -> matrix.without(fault.id()), cause);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onTraffic(ActiveFault fault, List<LinkCount> counted) {
      Optional<LinkCount> refused = counted.stream().filter(this::isNewRefusal).findFirst();
      if (refused.isPresent()) {
        LinkCount link = refused.get();
        unreported.clear();
        NodeId peer = link.from().equals(node) ? link.to() : link.from();
        context.publish(
            new Fact.ConnectionRefused(node, peer, RefusalReason.NO_NEW_CONNECTIONS),
            fault.cause());
        faults.markVerified(
            fault.id(), Explanation.MESSAGES_REFUSED.of(link.refused(), link.from(), link.to()));
      }
    }

    /** A node without a process refuses connections without this fault. */
    private boolean isNewRefusal(LinkCount link) {
      return link.refused() > 0
          && unreported.contains(new Link(link.from(), link.to()))
          && context.find(link.to()).filter(handle -> handle.process() != null).isPresent();
    }
  }
}
