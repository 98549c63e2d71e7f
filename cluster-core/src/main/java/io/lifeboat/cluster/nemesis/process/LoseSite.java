package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.network.CutSite;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Kills every node in a site. Reverting it starts those that were not fenced or removed since. */
public final class LoseSite extends Fault<NemesisCommand.LoseSite> {
  public LoseSite() {
    super(
        describe(NemesisCommand.LoseSite.class, Targets.SITE, FaultKind.SITE_LOST)
            .effect(Effect.STOPS_SITE)
            .harm(Harm.STOPS_NODES)
            .diagnosedAs("site-dark")
            .huntWeight(0));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.LoseSite command, NodeRules rules) {
    return new SiteRules(rules.state()).requireUp(command.site());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.LoseSite command) {
    ClusterContext cluster = context.cluster;
    Site site = cluster.system().findSite(command.site()).orElseThrow();
    List<NodeId> nodes = cluster.system().nodesIn(site, cluster.members());
    List<NodeHandle> handles = nodes.stream().map(cluster::nodeHandle).toList();
    Optional<Phrase> refusal =
        handles.stream()
            .flatMap(handle -> Stream.ofNullable(handle.process()))
            .flatMap(process -> process.refusalReason(FaultKind.KILL).stream())
            .findFirst();
    if (refusal.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, refusal.get());
    }
    context.register(nodes, (_, cause) -> restore(context, site, handles, cause));
    setStatus(context, site, Site.Status.LOST, context.id);
    for (NodeHandle handle : handles) {
      // The end of an earlier fault must not start a node in a site that is down.
      context.faults.completeAll(
          handle.node(), Explanation.SITE_IS_LOST.of(site.name()), context.id, FaultKind.KILL);
      if (cluster.state().node(handle.node()).isAlive()) {
        context.killProcess(handle);
      }
    }
    context.markRunning();
    context.markVerified(
        nodes.isEmpty()
            ? Explanation.SITE_IS_LOST.of(site.name())
            : Explanation.SITE_NODES_DOWN.of(nodes));
    return Outcomes.ok();
  }

  private static CompletableFuture<?> restore(
      FaultContext context, Site site, List<NodeHandle> handles, CommandId cause) {
    setStatus(context, site, Site.Status.UP, cause);
    return Futures.allOf(
        handles.stream()
            .filter(handle -> handle.status() == NodeStatus.KILLED)
            .map(handle -> context.parts.processes().start(handle, cause)));
  }

  private static void setStatus(
      FaultContext context, Site site, Site.Status status, CommandId cause) {
    context.cluster.setSystem(context.cluster.system().withStatus(site, status), cause);
    CutSite.followClients(context.faults, cause);
  }
}
