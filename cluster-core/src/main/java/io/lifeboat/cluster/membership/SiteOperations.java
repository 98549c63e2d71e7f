package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Places nodes in sites, and fences sites. Runs on the conductor's thread. */
public record SiteOperations(
    ClusterContext context, NodeProcesses processes, FaultLifecycle faults) {
  private static final Logger LOG = LoggerFactory.getLogger(SiteOperations.class);

  /**
   * Gives a node its site before it joins, so that its links have their delays from the start.
   *
   * @param named the site that the command names, or null
   * @param replaced the node whose place it takes, or null
   */
  public void place(CommandId id, NodeId node, @Nullable String named, @Nullable NodeId replaced) {
    SystemDescription system = context.system();
    Optional<Site> site =
        named == null
            ? new SiteRules(context.state()).usualSite(node, replaced)
            : system.findSite(named);
    if (site.isPresent() && !context.members().contains(node) && !system.isIn(node, site.get())) {
      context.setSystem(system.withNodeIn(node, site.get()), id);
      try {
        context.data.storeSystem(context.system());
      } catch (IOException e) {
        LOG.warn("The site of {} could not be stored: {}", node, e.toString());
      }
    }
  }

  /** Like a switch that cuts the power, it needs no answer from the nodes. */
  public CompletableFuture<Outcome> fence(CommandId id, String name) {
    Site site = context.system().findSite(name).orElseThrow();
    List<NodeId> nodes = context.system().nodesIn(site, context.members());
    for (NodeId node : nodes) {
      NodeHandle handle = context.nodeHandle(node);
      if (handle.status() != NodeStatus.STOPPED && !handle.isQuarantined()) {
        faults.completeAll(
            node, Explanation.NODE_WAS_KILLED.of(), id, FaultKind.FREEZE, FaultKind.KILL);
        processes.terminate(handle, NodeStatus.STOPPED, false);
        context.publish(new Fact.NodeStopped(node), id);
      }
    }
    return CompletableFuture.completedFuture(new Outcome.Ok(Explanation.SITE_FENCED.of(nodes)));
  }
}
