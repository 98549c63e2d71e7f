package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.ChoiceBox;

/** Chooses one member, or leaves the choice to a role such as "the leader". */
final class NodeChooser extends ChoiceBox<String> {
  private List<NodeId> nodes = List.of();

  NodeChooser(String id) {
    setId(id);
    getStyleClass().add("node-chooser");
  }

  /** Keeps the selection while that node has a column. */
  void show(String role, List<NodeId> members) {
    List<String> items =
        Stream.concat(Stream.of(role), members.stream().map(NodeId::value)).toList();
    if (!items.equals(getItems())) {
      int place = chosen().map(members::indexOf).orElse(-1) + 1;
      nodes = members;
      getItems().setAll(items);
      getSelectionModel().select(place);
    }
  }

  Optional<NodeId> chosen() {
    return nodes.stream().filter(node -> node.value().equals(getValue())).findFirst();
  }
}
