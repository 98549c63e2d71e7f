package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.command.SystemDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;

/** The fields of one site in the {@link SystemForm}. */
final class SiteRow {
  final TextField name = new TextField();
  final ComboBox<Integer> count = new ComboBox<>();
  final TextField nodes = new TextField();
  final RadioButton clients = new RadioButton();

  /** To each earlier site. */
  final List<TextField> roundTrips = new ArrayList<>();

  private final List<String> spares;
  private boolean areNodesNamed;

  /**
   * @param isExample whether the nodes' names are only a suggestion
   */
  SiteRow(SystemDraft.SiteDraft site, boolean isExample, ToggleGroup homes, Runnable onChange) {
    int index = site.roundTrips().size();
    spares = site.spares();
    areNodesNamed =
        !isExample
            && !site.nodes().isEmpty()
            && !site.nodes().startsWith(SystemDraft.usualNodeName(site.name(), 1));
    name.setId("site-name-" + index);
    name.setText(site.name());
    name.setPrefColumnCount(9);
    nodes.setId("site-nodes-" + index);
    nodes.setText(site.nodes());
    nodes.setPrefColumnCount(19);
    count.setId("site-count-" + index);
    IntStream.range(1, NodeId.MAX_NUMBER).forEach(count.getItems()::add);
    count.setValue(Math.max(1, nodeNames().size()));
    clients.setId("site-clients-" + index);
    clients.setToggleGroup(homes);
    clients.setSelected(site.clients());
    for (String roundTrip : site.roundTrips()) {
      TextField field = new TextField(roundTrip);
      field.setId("round-trip-" + roundTrips.size() + "-" + index);
      field.setPrefColumnCount(3);
      roundTrips.add(field);
    }
    count.valueProperty().subscribe((_, wanted) -> resize(wanted));
    nodes
        .textProperty()
        .subscribe((_, _) -> {
          areNodesNamed |= nodes.isFocused();
          count.setValue(nodeNames().size());
        });
    name.textProperty().subscribe((_, _) -> renameNodes());
    Stream.concat(Stream.of(name, nodes), roundTrips.stream())
        .forEach(field -> field.textProperty().subscribe(onChange));
  }

  private List<String> nodeNames() {
    return SystemDraft.split(nodes.getText());
  }

  private void resize(int wanted) {
    List<String> names = nodeNames();
    if (wanted != names.size()) {
      setNames(
          wanted,
          i -> i < names.size() ? names.get(i) : SystemDraft.usualNodeName(name.getText(), i + 1));
    }
  }

  /** The nodes follow the site's name until the user has named them. */
  private void renameNodes() {
    if (!areNodesNamed && !name.getText().isBlank()) {
      setNames(count.getValue(), i -> SystemDraft.usualNodeName(name.getText(), i + 1));
    }
  }

  private void setNames(int size, IntFunction<String> nameAt) {
    nodes.setText(IntStream.range(0, size).mapToObj(nameAt).collect(Collectors.joining(", ")));
  }

  SystemDraft.SiteDraft draft() {
    return new SystemDraft.SiteDraft(
        name.getText(),
        nodes.getText(),
        spares,
        clients.isSelected(),
        roundTrips.stream().map(TextField::getText).toList());
  }
}
