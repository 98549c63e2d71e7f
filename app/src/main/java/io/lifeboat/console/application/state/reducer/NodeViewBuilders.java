package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The nodes while facts are processed, ordered by number. Their views are made on demand. */
final class NodeViewBuilders {
  private static final int NUMBERS = 10;

  private List<ObservedNode> nodes;

  /** The nodes whose views are out of date, by number; null if there are none. */
  private @Nullable NodeViewBuilder @Nullable [] changed;

  NodeViewBuilders(List<ObservedNode> nodes) {
    this.nodes = nodes;
  }

  List<ObservedNode> views() {
    if (changed != null) {
      ObservedNode[] next = new ObservedNode[nodes.size()];
      for (int i = 0; i < next.length; i++) {
        NodeViewBuilder card = existingBuilder(nodes.get(i).node());
        next[i] = card == null ? nodes.get(i) : card.view();
      }
      nodes = List.of(next);
      changed = null;
    }
    return nodes;
  }

  Optional<ObservedNode> find(NodeId node) {
    for (ObservedNode observed : views()) {
      if (observed.node().equals(node)) {
        return Optional.of(observed);
      }
    }
    return Optional.empty();
  }

  void reset(List<NodeId> ids) {
    nodes = ids.stream().sorted().map(node -> new NodeViewBuilder(node).view()).toList();
    changed = null;
  }

  /** Changes one node, and adds it if it is new. */
  void update(NodeId node, Consumer<NodeViewBuilder> change) {
    change.accept(builderFor(node));
  }

  /** The card of a node, which is added if it is new. It is valid until a view is requested. */
  NodeViewBuilder builderFor(NodeId node) {
    NodeViewBuilder card = existingBuilder(node);
    if (card == null) {
      card = NodeViewBuilder.of(viewOrNew(node));
      changed = changed == null ? new NodeViewBuilder[NUMBERS] : changed;
      changed[node.number()] = card;
    }
    return card;
  }

  private @Nullable NodeViewBuilder existingBuilder(NodeId node) {
    return changed == null ? null : changed[node.number()];
  }

  private ObservedNode viewOrNew(NodeId node) {
    int place = 0;
    while (place < nodes.size() && nodes.get(place).node().number() < node.number()) {
      place++;
    }
    if (place == nodes.size() || !nodes.get(place).node().equals(node)) {
      List<ObservedNode> more = new ArrayList<>(nodes);
      more.add(place, new NodeViewBuilder(node).view());
      nodes = List.copyOf(more);
    }
    return nodes.get(place);
  }
}
