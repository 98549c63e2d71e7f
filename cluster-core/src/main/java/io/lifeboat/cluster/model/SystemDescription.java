package io.lifeboat.cluster.model;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.text.KeywordMatcher;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The user's own system: where its nodes are, and what it calls things.
 *
 * @param name empty without one
 * @param size the number of members at the start; 0 without sites
 * @param placed the sites of the nodes that were added while the cluster ran
 * @param requests the names of the shop's requests, by their words, such as "product-page"
 * @param keys what a new cluster holds
 */
public record SystemDescription(
    String name,
    List<Site> sites,
    int size,
    Map<NodeId, String> nodeNames,
    Map<NodeId, String> placed,
    Map<String, String> requests,
    Map<String, String> keys) {
  public static final SystemDescription NONE =
      new SystemDescription("", List.of(), 0, Map.of(), Map.of(), Map.of(), Map.of());

  /** An election timeout lasts this many round trips (source: docs/operating/sites.md). */
  public static final int ROUND_TRIPS_PER_TIMEOUT = 10;

  public SystemDescription {
    sites = List.copyOf(sites);
    nodeNames = ImmutableMap.copyOf(nodeNames);
    placed = ImmutableMap.copyOf(placed);
    requests = ImmutableMap.copyOf(requests);
    keys = ImmutableMap.copyOf(keys);
  }

  // Names

  /** The node's name, or else its id. */
  public String nameOf(NodeId node) {
    return nodeNames.getOrDefault(node, node.value());
  }

  /** The node with this name, in any spelling. */
  public Optional<NodeId> findNode(String typed) {
    return KeywordMatcher.find(typed, nodeNames.values())
        .flatMap(found ->
            nodeNames.keySet().stream().filter(node -> nameOf(node).equals(found)).findFirst());
  }

  /** The site with this name, in any spelling. */
  public Optional<Site> findSite(String typed) {
    return KeywordMatcher.find(typed, siteNames())
        .flatMap(found -> sites.stream().filter(site -> site.name().equals(found)).findFirst());
  }

  public List<String> siteNames() {
    return sites.stream().map(Site::name).toList();
  }

  // Places

  /** A single site only gives the nodes their names. */
  public boolean hasSites() {
    return sites.size() > 1;
  }

  /** The site of a node or of the clients; empty for a node that has none yet. */
  public Optional<Site> siteOf(NodeId endpoint) {
    if (endpoint.isClient()) {
      return clientSite();
    }
    String added = placed.get(endpoint);
    return sites.stream()
        .filter(site -> added == null ? site.nodes().contains(endpoint) : site.name().equals(added))
        .findFirst();
  }

  /** The clients of a lost site move to the nearest one that works. */
  private Optional<Site> clientSite() {
    return sites.stream()
        .filter(Site::clients)
        .findFirst()
        .map(home ->
            home.status() != Site.Status.LOST
                ? home
                : Collections.min(
                    sites,
                    Comparator.comparing((Site site) -> site.status() == Site.Status.LOST)
                        .thenComparing(site -> !site.isUp())
                        .thenComparingInt(home::roundTripMsTo)));
  }

  /** Whether nothing is known of this node, because its site does not answer. */
  public boolean isDark(NodeId node) {
    return hasSites() && siteOf(node).filter(site -> site.status() == Site.Status.DARK).isPresent();
  }

  public boolean isIn(NodeId endpoint, Site site) {
    return siteOf(endpoint).filter(own -> own.name().equals(site.name())).isPresent();
  }

  /** Those of these nodes that are in the site. */
  public List<NodeId> nodesIn(Site site, Collection<NodeId> nodes) {
    return nodes.stream().filter(node -> isIn(node, site)).sorted().toList();
  }

  /** The normal round trip between two nodes, or between a node and the clients. */
  public int roundTripMs(NodeId one, NodeId other) {
    return siteOf(one).flatMap(site -> siteOf(other).map(site::roundTripMsTo)).orElse(0);
  }

  public int longestRoundTripMs() {
    return sites.stream()
        .flatMap(site -> site.roundTripMs().values().stream())
        .reduce(0, Math::max);
  }

  /** The links between a site and all others, in both directions. */
  public Set<Link> linksOutOf(Site site, Set<NodeId> endpoints) {
    Set<NodeId> inside = NodeSet.copyOf(nodesIn(site, endpoints));
    return LinkShapes.between(inside, Sets.difference(endpoints, inside));
  }

  // Copies

  public SystemDescription withStatus(Site site, Site.Status status) {
    return withSites(each -> each.name().equals(site.name()) ? each.withStatus(status) : each);
  }

  /** As seen from outside, where a lost site looks like one that is cut off. */
  public SystemDescription withoutCauses() {
    return withSites(site -> site.isUp() ? site : site.withStatus(Site.Status.DARK));
  }

  /** Without any fault. */
  public SystemDescription healed() {
    return withSites(site -> site.withStatus(Site.Status.UP));
  }

  /** Without faults, and without the nodes that were added since. */
  public SystemDescription asAtStart() {
    return new SystemDescription(name, healed().sites, size, nodeNames, Map.of(), requests, keys);
  }

  private SystemDescription withSites(UnaryOperator<Site> change) {
    return new SystemDescription(
        name, sites.stream().map(change).toList(), size, nodeNames, placed, requests, keys);
  }

  public SystemDescription withNodeIn(NodeId node, Site site) {
    Map<NodeId, String> next = new TreeMap<>(placed);
    next.put(node, site.name());
    return new SystemDescription(name, sites, size, nodeNames, next, requests, keys);
  }
}
