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
record EventText(
    Category category,
    Severity severity,
    Text title,
    Text explanation,
    Set<NodeId> nodes,
    List<Evidence> evidence,
    @Nullable FactGroup group) {

  public EventText {
    nodes = NodeSet.copyOf(nodes);
    evidence = List.copyOf(evidence);
  }

  public static EventText of(
      Category category, Severity severity, Text title, Text reason, Collection<NodeId> nodes) {
    return new EventText(category, severity, title, reason, NodeSet.copyOf(nodes), List.of(), null);
  }

  public static EventText process(NodeId node, Severity severity, Text title, Text reason) {
    return of(Category.PROCESS, severity, title, reason, Set.of(node));
  }

  static EventText election(Severity severity, Text title, Text reason, NodeId... nodes) {
    return of(Category.ELECTION, severity, title, reason, List.of(nodes));
  }

  EventText withCauses(CauseFinder causeFinder) {
    return new EventText(
        category, severity, title, explanation, nodes, causeFinder.evidence(), group);
  }

  EventText withGroup(FactGroup of) {
    return new EventText(category, severity, title, explanation, nodes, evidence, of);
  }

  EventText withExplanation(Text other) {
    return new EventText(category, severity, title, other, nodes, evidence, group);
  }
}
