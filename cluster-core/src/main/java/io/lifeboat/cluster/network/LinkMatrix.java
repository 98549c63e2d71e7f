package io.lifeboat.cluster.network;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The faults on every link. Immutable: each change replaces the whole matrix, so no message sees a
 * partly applied partition. A link is cut as long as at least one fault cuts it. Faults combine,
 * and each can be reverted separately.
 */
public final class LinkMatrix {
  public static final LinkMatrix WHOLE = new LinkMatrix(Map.of());

  private final Map<String, LinkFaultRule> rules;
  private final Map<Link, State> states = new LinkedHashMap<>();
  private final Set<Link> cut;

  private LinkMatrix(Map<String, LinkFaultRule> rules) {
    this.rules = rules;
    Map<Link, List<LinkFaultRule>> byLink = new LinkedHashMap<>();
    for (LinkFaultRule rule : rules.values()) {
      rule.links().forEach(link -> byLink.computeIfAbsent(link, l -> new ArrayList<>()).add(rule));
    }
    Set<Link> wholeCuts = new HashSet<>();
    byLink.forEach((link, some) -> {
      boolean isCut = some.stream().anyMatch(LinkFaultRule::isFullCut);
      states.put(link, new State(isCut, List.copyOf(some)));
      if (isCut) {
        wholeCuts.add(link);
      }
    });
    this.cut = ImmutableSet.copyOf(wholeCuts);
  }

  /** The faults on one direction of a link. */
  record State(boolean cut, List<LinkFaultRule> rules) {

    /**
     * Counts a dropped message for every fault that cuts this link, because each alone would have
     * dropped it.
     */
    void countCut() {
      for (LinkFaultRule rule : rules) {
        if (rule.isFullCut()) {
          rule.countLost();
        }
      }
    }
  }

  /** The faults on this link, or null when there are none. */
  @Nullable State faultsOn(NodeId from, NodeId to) {
    return states.isEmpty() ? null : states.get(new Link(from, to));
  }

  public boolean isCut(NodeId from, NodeId to) {
    return !cut.isEmpty() && cut.contains(new Link(from, to));
  }

  /** All links that are completely cut, by any fault. */
  public Set<Link> cutLinks() {
    return cut;
  }

  /**
   * Whether a fault drops or holds all messages of at least one kind between any two of these
   * nodes.
   */
  public boolean isPartitioned(Collection<NodeId> nodes) {
    return rules.values().stream()
        .filter(rule -> rule.effect().cut() || rule.disturbance().hold())
        .flatMap(rule -> rule.links().stream())
        .anyMatch(link -> nodes.contains(link.from()) && nodes.contains(link.to()));
  }

  /** The effects on each link, except complete cuts. */
  public Map<Link, List<LinkDisturbance>> disturbances() {
    Map<Link, List<LinkDisturbance>> found = new LinkedHashMap<>();
    states.forEach((link, state) -> {
      List<LinkDisturbance> some =
          state.rules().stream()
              .filter(rule -> !rule.isFullCut())
              .map(LinkFaultRule::disturbance)
              .toList();
      if (!some.isEmpty()) {
        found.put(link, some);
      }
    });
    return found;
  }

  public Optional<LinkFaultRule> rule(String fault) {
    return Optional.ofNullable(rules.get(fault));
  }

  public Collection<LinkFaultRule> rules() {
    return rules.values();
  }

  /** This matrix with the rule of another fault. */
  public LinkMatrix with(LinkFaultRule rule) {
    Map<String, LinkFaultRule> next = new LinkedHashMap<>(rules);
    next.put(rule.fault(), rule);
    return new LinkMatrix(next);
  }

  /** This matrix with links that another fault cuts. */
  public LinkMatrix with(String faultId, Set<Link> links) {
    return with(LinkFaultRule.cut(faultId, links));
  }

  /** This matrix without the rules of a fault; the same object when it has none. */
  public LinkMatrix without(String faultId) {
    if (!rules.containsKey(faultId)) {
      return this;
    }
    Map<String, LinkFaultRule> next = new LinkedHashMap<>(rules);
    next.remove(faultId);
    return new LinkMatrix(next);
  }
}
