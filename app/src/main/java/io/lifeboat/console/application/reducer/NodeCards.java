package io.lifeboat.console.application.reducer;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The nodes while one fact is processed, ordered by number. */
final class NodeCards {
  private List<NodeView> nodes;

  NodeCards(List<NodeView> nodes) {
    this.nodes = nodes;
  }

  List<NodeView> views() {
    return nodes;
  }

  Optional<NodeView> find(NodeId node) {
    for (NodeView view : nodes) {
      if (view.node().equals(node)) {
        return Optional.of(view);
      }
    }
    return Optional.empty();
  }

  void begin(List<NodeId> ids) {
    nodes = ids.stream().sorted().map(node -> new NodeCard(node).view()).toList();
  }

  /** Changes one node, and adds it if it is new. */
  void change(NodeId node, Consumer<NodeCard> change) {
    int place = 0;
    while (place < nodes.size() && nodes.get(place).node().number() < node.number()) {
      place++;
    }
    boolean known = place < nodes.size() && nodes.get(place).node().equals(node);
    NodeCard card = known ? NodeCard.of(nodes.get(place)) : new NodeCard(node);
    change.accept(card);
    NodeView[] next = new NodeView[known ? nodes.size() : nodes.size() + 1];
    for (int i = 0; i < next.length; i++) {
      next[i] = i == place ? card.view() : nodes.get(known || i < place ? i : i - 1);
    }
    nodes = List.of(next);
  }

  void changeAll(Consumer<NodeCard> change) {
    List<NodeView> next = new ArrayList<>(nodes.size());
    for (NodeView view : nodes) {
      NodeCard card = NodeCard.of(view);
      change.accept(card);
      next.add(card.view());
    }
    nodes = List.copyOf(next);
  }

  /** The difference between the highest and the lowest commit index of running nodes, or NaN. */
  double commitSpread() {
    long least = Long.MAX_VALUE;
    long most = Long.MIN_VALUE;
    for (NodeView node : nodes) {
      if (node.status() == NodeStatus.RUNNING) {
        least = Math.min(least, node.commitIndex());
        most = Math.max(most, node.commitIndex());
      }
    }
    return least > most ? Double.NaN : most - least;
  }
}
