package io.lifeboat.cluster.refusal.rules;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules for commands on sites, and on the nodes of a site that is down. */
public record SiteRules(ClusterState state) {
  public Optional<Outcome.Fail> requireKnown(String name) {
    SystemDescription system = state.system();
    return NodeRules.refuseIf(!system.hasSites(), FailReason.WRONG_STATE, Explanation.NO_SITES)
        .or(() ->
            NodeRules.refuseIf(
                system.findSite(name).isEmpty(),
                FailReason.BAD_ARGUMENT,
                Explanation.NO_SUCH_SITE,
                name,
                system.siteNames()));
  }

  public Optional<Outcome.Fail> requireUp(String name) {
    return requireKnown(name)
        .or(() -> state.system().findSite(name).flatMap(SiteRules::refuseUnlessUp));
  }

  /** No command reaches a node in a site that is down, or that is not known to be up. */
  public Optional<Outcome.Fail> requireReachable(NodeId node) {
    return state
        .system()
        .siteOf(node)
        .filter(site -> !node.isClient() && site.status() != Site.Status.CUT)
        .flatMap(SiteRules::refuseUnlessUp);
  }

  /** The site in which this node would join must be up. */
  public Optional<Outcome.Fail> requireRoom(
      NodeId node, @Nullable String name, @Nullable NodeId replaced) {
    return name != null
        ? requireUp(name)
        : usualSite(node, replaced).flatMap(SiteRules::refuseUnlessUp);
  }

  /**
   * Where a node joins unless the command names a site; empty without sites.
   *
   * @param replaced the node whose place it takes, or null
   */
  public Optional<Site> usualSite(NodeId node, @Nullable NodeId replaced) {
    SystemDescription system = state.system();
    return system
        .siteOf(node)
        .filter(Site::isUp)
        .or(() -> Optional.ofNullable(replaced).flatMap(system::siteOf).filter(Site::isUp))
        .or(() ->
            system.sites().stream()
                .min(
                    Comparator.comparing((Site site) -> !site.isUp())
                        .thenComparingInt(
                            site -> system.nodesIn(site, state.presentNodes()).size())));
  }

  public Optional<Outcome.Fail> fence(String name) {
    return requireKnown(name)
        .or(() ->
            state
                .system()
                .findSite(name)
                .filter(this::isFenced)
                .map(site ->
                    new Outcome.Fail(
                        FailReason.NOTHING_TO_DO, Explanation.SITE_IS_FENCED.of(site.name()))));
  }

  /** Whether none of its members runs, or would start when the site returns. */
  public boolean isFenced(Site site) {
    return state.system().nodesIn(site, state.presentNodes()).stream()
        .map(node -> state.node(node).status())
        .allMatch(status -> status == NodeStatus.STOPPED || status == NodeStatus.QUARANTINED);
  }

  /** The sites that this node cannot reach, and whose members may run or return. */
  public List<Site> unfencedFor(NodeId survivor) {
    SystemDescription system = state.system();
    boolean isCutOff = system.siteOf(survivor).filter(site -> !site.isUp()).isPresent();
    return system.sites().stream()
        .filter(
            site -> !system.isIn(survivor, site) && (isCutOff || !site.isUp()) && !isFenced(site))
        .toList();
  }

  private static Optional<Outcome.Fail> refuseUnlessUp(Site site) {
    Explanation reason =
        switch (site.status()) {
          case UP -> null;
          case LOST -> Explanation.SITE_IS_LOST;
          case CUT -> Explanation.SITE_IS_CUT;
          case DARK -> Explanation.SITE_DOES_NOT_ANSWER;
        };
    return Optional.ofNullable(reason)
        .map(why -> new Outcome.Fail(FailReason.WRONG_STATE, why.of(site.name())));
  }
}
