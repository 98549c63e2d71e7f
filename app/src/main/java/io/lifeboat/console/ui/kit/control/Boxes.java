package io.lifeboat.console.ui.kit.control;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Creates rows, columns and grids. The style sheet gives them their spacing. */
public final class Boxes {
  private Boxes() {}

  public static HBox row(String style, Node... children) {
    return styled(new HBox(children), style);
  }

  /** A row whose children are centred vertically. */
  public static HBox centredRow(double spacing, Node... children) {
    HBox row = new HBox(spacing, children);
    row.setAlignment(Pos.CENTER_LEFT);
    return row;
  }

  /** A row that wraps. */
  public static FlowPane flow(String style, Node... children) {
    return styled(new FlowPane(children), style);
  }

  public static VBox column(String style, Node... children) {
    return styled(new VBox(children), style);
  }

  /** A grid of equally wide columns. */
  public static GridPane grid(String style, int columns) {
    GridPane grid = styled(new GridPane(), style);
    divideEqually(grid, columns);
    return grid;
  }

  public static void divideEqually(GridPane grid, int columns) {
    for (int i = 0; i < columns; i++) {
      ColumnConstraints column = new ColumnConstraints();
      column.setPercentWidth(100.0 / columns);
      grid.getColumnConstraints().add(column);
    }
  }

  /** Lets a child of a row take the free width. */
  public static <T extends Region> T stretched(T child) {
    child.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(child, Priority.ALWAYS);
    return child;
  }

  /** Keeps a child at least as wide as its content, so that no text is cut off. */
  public static <T extends Region> T uncut(T child) {
    child.setMinWidth(Region.USE_PREF_SIZE);
    return child;
  }

  public static <T extends Node> T styled(T node, String style) {
    node.getStyleClass().add(style);
    return node;
  }

  /** Adds the content once the hidden pane is shown, because JavaFX styles hidden nodes too. */
  public static void addWhenShown(Pane pane, Node content) {
    pane.visibleProperty().subscribe(() -> pane.getChildren().setAll(content));
  }
}
