package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.cluster.RingLayout.Position;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.shape.Circle;
import javafx.scene.text.TextAlignment;
import javafx.util.Duration;

/** One node on the ring. Its bounds are those of its largest mark; its note lies outside. */
final class NodeCardView extends Region {
  private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
  private static final PseudoClass DOWN = PseudoClass.getPseudoClass("down");
  private static final PseudoClass CAUSED = PseudoClass.getPseudoClass("caused");
  private static final double HALO = 0.14;

  private final NodeId node;
  private final RoleMark mark;
  private final Circle halo = new Circle();
  private final Label note = Labels.plain("card-note");
  private final Tooltip tooltip = new Tooltip();
  private Runnable onFire = () -> {};

  NodeCardView(NodeId node) {
    this.node = node;
    mark = new RoleMark(node.toString(), 56);
    setId("node-" + node);
    // Placed and sized by the ring, not by the pane it lies in.
    setManaged(false);
    getStyleClass().add("node-card");
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.BUTTON);
    // Messages are repainted underneath many times a second. Each part is cached separately, so a
    // text change does not redraw the circles.
    mark.setCache(true);
    halo.setCache(true);
    note.setCache(true);
    note.setId("note-" + node);
    note.setManaged(false);
    note.setWrapText(true);
    note.setMouseTransparent(true);
    halo.getStyleClass().add("halo");
    tooltip.setShowDelay(Duration.millis(500));
    Tooltip.install(this, tooltip);
    setPickOnBounds(false);
    getChildren().addAll(halo, mark);
  }

  NodeId node() {
    return node;
  }

  /** The note, which the ring adds next to this card. */
  Label note() {
    return note;
  }

  /** Updates the node, and returns whether its parts have kept their sizes. */
  boolean show(NodeCardModel card, I18n i18n) {
    String text = card.note() == null ? "" : i18n.text(card.note());
    boolean same =
        card.mark().equals(mark.markProperty().get()) && text.length() == note.getText().length();
    mark.setMark(card.mark());
    note.setText(text);
    note.setVisible(!text.isEmpty());
    note.pseudoClassStateChanged(DOWN, card.mark().shape().isDown());
    note.pseudoClassStateChanged(CAUSED, card.mark().badge() == Mark.Badge.UNNOTICED);
    List<String> details = card.details().stream().map(i18n::text).toList();
    setAccessibleText(String.join(", ", details) + (text.isEmpty() ? "" : ", " + text));
    tooltip.setText(String.join("\n", details));
    return same;
  }

  /** Sets what happens when a screen reader presses the node. */
  void setOnFire(Runnable handler) {
    onFire = handler;
  }

  @Override
  public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
    if (action == AccessibleAction.FIRE) {
      onFire.run();
    } else {
      super.executeAccessibleAction(action, parameters);
    }
  }

  void setSelected(boolean selected) {
    pseudoClassStateChanged(SELECTED, selected);
  }

  /** The mark and the note, in the coordinates of the ring. */
  List<Bounds> parts() {
    double d = mark.diameterProperty().get();
    Bounds drawn =
        new BoundingBox(
            getLayoutX() + (getWidth() - d) / 2, getLayoutY() + (getHeight() - d) / 2, d, d);
    return note.isVisible() ? List.of(drawn, note.getBoundsInParent()) : List.of(drawn);
  }

  /**
   * Puts the mark's middle on the place.
   *
   * @param follower the diameter of a follower's mark
   * @param ringWidth the note stays inside it
   */
  void place(Position place, double follower, double ringWidth) {
    Mark shown = mark.markProperty().get();
    double largest = follower * RingLayout.LEADER_SCALE;
    double d = shown.shape() == Mark.Shape.LEADER ? largest : follower;
    resizeRelocate(place.x() - largest / 2, place.y() - largest / 2, largest, largest);
    mark.diameterProperty().set(d);
    mark.resizeRelocate((largest - d) / 2, (largest - d) / 2, d, d);
    halo.setCenterX(largest / 2);
    halo.setCenterY(largest / 2);
    halo.setRadius(d / 2 + follower * HALO);
    placeNote(
        place, d / 2 + follower * HALO + 4, ringWidth, shown.badge().isDamage() ? d * 0.35 : 0);
  }

  /** A damaged node is wider, and its badge sits at the upper right. A note keeps clear of both. */
  private void placeNote(Position place, double gap, double ringWidth, double badge) {
    double room =
        switch (place.side()) {
          case LEFT -> place.x() - gap - badge / 2;
          case RIGHT -> ringWidth - place.x() - gap - badge;
          case ABOVE -> ringWidth;
        };
    double width = Math.min(Math.ceil(note.prefWidth(-1)), room - 4);
    double height = note.prefHeight(width);
    note.setTextAlignment(
        place.side() == RingLayout.Side.LEFT ? TextAlignment.RIGHT : TextAlignment.LEFT);
    note.setAlignment(place.side() == RingLayout.Side.LEFT ? Pos.CENTER_RIGHT : Pos.CENTER_LEFT);
    double middle = Math.max(0, place.y() - height / 2);
    switch (place.side()) {
      case LEFT -> note.resizeRelocate(place.x() - gap - badge / 2 - width, middle, width, height);
      case RIGHT -> note.resizeRelocate(place.x() + gap + badge, middle, width, height);
      case ABOVE ->
          note.resizeRelocate(
              place.x() - width / 2, Math.max(0, place.y() - gap - height), width, height);
    }
  }

  @Override
  protected void layoutChildren() {
    // The ring places the parts.
  }
}
