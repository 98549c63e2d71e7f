package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Cuts every link between a site and the others. */
public final class CutSite extends Fault<NemesisCommand.CutSite> {
  public CutSite() {
    super(
        describe(NemesisCommand.CutSite.class, Targets.SITE, FaultKind.SITE_CUT)
            .effect(Effect.CUTS_SITE)
            .harm(Harm.DISTURBS_LINKS)
            .diagnosedAs("site-dark")
            .huntWeight(0));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.CutSite command, NodeRules rules) {
    return new SiteRules(rules.state()).requireUp(command.site());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.CutSite command) {
    ClusterContext cluster = context.cluster;
    Site site = cluster.system().findSite(command.site()).orElseThrow();
    cluster.setSystem(cluster.system().withStatus(site, Site.Status.CUT), context.id);
    Cut cut = new Cut(context, site);
    return cut.begin(cluster.system().nodesIn(site, cluster.members()), cut::rule);
  }

  /** Makes the cuts follow the clients, who may have moved. */
  public static void followClients(FaultLifecycle faults, CommandId cause) {
    faults.injections(Cut.class).forEach((id, cut) -> cut.update(id, cause));
  }

  private static final class Cut extends LinkInjection {
    private final ClusterContext cluster;
    private final FaultLifecycle faults;
    private final Site site;

    Cut(FaultContext context, Site site) {
      super(context);
      this.cluster = context.cluster;
      this.faults = context.faults;
      this.site = site;
    }

    LinkFaultRule rule(String id) {
      Set<Link> links = cluster.system().linksOutOf(site, cluster.network.endpoints());
      return new LinkFaultRule(id, links, Set.of(), LinkEffect.CUT, false);
    }

    void update(String id, CommandId cause) {
      LinkChanges.update(cluster, matrix -> matrix.with(rule(id)), cause);
    }

    @Override
    public void onEndpointAdded(ActiveFault fault, NodeId added, CommandId cause) {
      update(fault.id(), cause);
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      cluster.setSystem(cluster.system().withStatus(site, Site.Status.UP), cause);
      followClients(faults, cause);
      return super.revert(fault, cause);
    }
  }
}
