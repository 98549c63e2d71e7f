package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.i18n.I18n;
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
  void show(String role, List<NodeId> members, I18n i18n) {
    List<String> items =
        Stream.concat(Stream.of(role), members.stream().map(i18n::nameOf)).toList();
    if (!items.equals(getItems())) {
      int place = chosen().map(members::indexOf).orElse(-1) + 1;
      nodes = members;
      getItems().setAll(items);
      getSelectionModel().select(place);
    }
  }

  Optional<NodeId> chosen() {
    int place = getSelectionModel().getSelectedIndex();
    return place > 0 ? Optional.of(nodes.get(place - 1)) : Optional.empty();
  }
}
