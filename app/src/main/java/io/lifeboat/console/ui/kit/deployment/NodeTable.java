package io.lifeboat.console.ui.kit.deployment;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.GridPane;

/** A row of named values for each node. A click on a node's name selects it. */
public final class NodeTable extends GridPane {
  private final List<MessageKey> possibleColumns;

  private final Display display;
  private final I18n i18n;
  private final List<Label> cells = new ArrayList<>();
  private List<Object> shape = List.of();

  public NodeTable(Display display, I18n i18n, List<MessageKey> possibleColumns) {
    this.possibleColumns = possibleColumns;
    this.display = display;
    this.i18n = i18n;
    setHgap(16);
  }

  public void show(Map<NodeId, ? extends Map<? extends MessageKey, Text>> rows) {
    List<MessageKey> columns =
        possibleColumns.stream()
            .filter(column -> rows.values().stream().anyMatch(row -> row.containsKey(column)))
            .toList();
    List<NodeId> nodes = columns.isEmpty() ? List.of() : List.copyOf(rows.keySet());
    if (!shape.equals(List.of(columns, nodes))) {
      shape = List.of(columns, nodes);
      build(columns, nodes);
    }
    Iterator<Label> cell = cells.iterator();
    rows.values()
        .forEach(row ->
            columns.forEach(column ->
                cell.next()
                    .setText(Optional.ofNullable(row.get(column)).map(i18n::text).orElse("–"))));
  }

  private void build(List<MessageKey> columns, List<NodeId> nodes) {
    getChildren().clear();
    cells.clear();
    if (nodes.isEmpty()) {
      return;
    }
    addRow(0, columnHeader(DeploymentMsg.NODE));
    columns.forEach(column -> addRow(0, columnHeader(column)));
    for (int row = 1; row <= nodes.size(); row++) {
      NodeId node = nodes.get(row - 1);
      addRow(row, name(node));
      for (MessageKey column : columns) {
        Label cell = Labels.wrapping();
        cell.setId(column.key() + "-of-" + node);
        cells.add(cell);
        addRow(row, cell);
      }
    }
  }

  private Labeled name(NodeId node) {
    Hyperlink link = new Hyperlink(i18n.nameOf(node));
    link.setOnAction(e -> display.selectedProperty().set(node));
    link.disableProperty().bind(display.selectedProperty().isEqualTo(node));
    link.getStyleClass().add("node-link");
    return Boxes.uncut(node.isClient() ? new Label(node.value()) : link);
  }

  private Label columnHeader(MessageKey name) {
    return Boxes.uncut(Labels.line(i18n.bind(name), "column-head"));
  }
}
