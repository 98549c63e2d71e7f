package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.Evidence;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of one fact.
 *
 * @param group the facts that are reported together with it, or null when it is reported alone
 */
public record EventText(
    Category category,
    Severity weight,
    Text title,
    Text why,
    Set<NodeId> nodes,
    List<Evidence> evidence,
    @Nullable FactGroup group) {

  public EventText {
    nodes = NodeSet.copyOf(nodes);
    evidence = List.copyOf(evidence);
  }

  public static EventText of(
      Category category, Severity weight, Text title, Text why, Collection<NodeId> nodes) {
    return new EventText(category, weight, title, why, NodeSet.copyOf(nodes), List.of(), null);
  }

  public static EventText process(NodeId node, Severity weight, Text title, Text why) {
    return of(Category.PROCESS, weight, title, why, Set.of(node));
  }

  static EventText election(Severity weight, Text title, Text why, NodeId... nodes) {
    return of(Category.ELECTION, weight, title, why, List.of(nodes));
  }

  EventText withCauses(CauseFinder grounds) {
    return new EventText(category, weight, title, why, nodes, grounds.evidence(), group);
  }

  EventText withGroup(FactGroup of) {
    return new EventText(category, weight, title, why, nodes, evidence, of);
  }

  EventText withExplanation(Text other) {
    return new EventText(category, weight, title, other, nodes, evidence, group);
  }
}
