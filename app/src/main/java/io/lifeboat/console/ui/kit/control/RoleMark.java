package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Columns;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Control;
import javafx.scene.control.Skin;

/** The mark of a node: its name in a shape that shows role and state. */
public final class RoleMark extends Control {
  private static final int MAX_NAME_COLUMNS = 6;

  private final ObjectProperty<Mark> mark =
      new SimpleObjectProperty<>(this, "mark", Mark.NOT_KNOWN);
  private final DoubleProperty diameter = new SimpleDoubleProperty(this, "diameter");

  private final StringProperty name = new SimpleStringProperty(this, "name");

  public RoleMark(String name, double diameter) {
    this.name.set(name);
    this.diameter.set(diameter);
    prefWidthProperty().bind(this.diameter);
    prefHeightProperty().bind(this.diameter);
    setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    getStyleClass().add("role-mark");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setFocusTraversable(false);
    setMouseTransparent(true);
  }

  /** Whether a name is short enough to be read inside a mark. */
  public static boolean hasRoomFor(String name) {
    return Columns.width(name) <= MAX_NAME_COLUMNS;
  }

  /** Shows the node's name, or its number if the name is too long. */
  public void showNode(NodeId node, String ownName) {
    name.set(hasRoomFor(ownName) ? ownName : String.valueOf(node.number()));
  }

  public ObjectProperty<Mark> markProperty() {
    return mark;
  }

  public void setMark(Mark value) {
    if (!value.equals(mark.get())) {
      mark.set(value);
    }
  }

  StringProperty nameProperty() {
    return name;
  }

  public DoubleProperty diameterProperty() {
    return diameter;
  }

  @Override
  protected Skin<?> createDefaultSkin() {
    return new RoleMarkSkin(this);
  }
}
