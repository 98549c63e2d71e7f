package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.cluster.RingLayout.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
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

  /** The widths at which a note may wrap, in units of its text size. The last holds any word. */
  private static final double[] WRAPS = {12, 7.5, 6.5};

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
    note.setVisible(false);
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
    note.pseudoClassStateChanged(DOWN, card.mark().shape().isDown());
    note.pseudoClassStateChanged(CAUSED, card.mark().badge() == Mark.Badge.UNNOTICED);
    List<String> details = card.details().stream().map(i18n::text).toList();
    setAccessibleText(String.join(", ", details) + (text.isEmpty() ? "" : ", " + text));
    tooltip.setText(String.join("\n", details) + (text.isEmpty() ? "" : "\n" + text));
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

  /** What labels must not cover when the node is at this place: its mark and its badge. */
  List<Bounds> partsAt(Position place, double follower) {
    double d = diameter(follower);
    Mark.Badge badge = mark.markProperty().get().badge();
    double width = badge.isDamage() ? d * 1.2 : d;
    // A candidate's diamond is larger than a circle, and has its votes below it.
    Bounds body =
        mark.markProperty().get().shape() == Mark.Shape.CANDIDATE
            ? new BoundingBox(place.x() - d * 0.64, place.y() - d * 0.64, d * 1.28, d * 1.44)
            : new BoundingBox(place.x() - width / 2, place.y() - d / 2, width, d);
    return badge == Mark.Badge.NONE
        ? List.of(body)
        : List.of(
            body,
            new BoundingBox(
                place.x() + width / 2 - d * 0.3, place.y() - d * 0.6, d * 0.4, d * 0.4));
  }

  private double diameter(double follower) {
    boolean leads = mark.markProperty().get().shape() == Mark.Shape.LEADER;
    return leads ? follower * RingLayout.LEADER_SCALE : follower;
  }

  /**
   * Puts the mark's middle on this point.
   *
   * @param follower the diameter of a follower's mark
   */
  void place(Point2D middle, double follower) {
    double largest = follower * RingLayout.LEADER_SCALE;
    double d = diameter(follower);
    resizeRelocate(middle.getX() - largest / 2, middle.getY() - largest / 2, largest, largest);
    mark.diameterProperty().set(d);
    mark.resizeRelocate((largest - d) / 2, (largest - d) / 2, d, d);
    halo.setCenterX(largest / 2);
    halo.setCenterY(largest / 2);
    halo.setRadius(d / 2 + follower * HALO);
  }

  /**
   * Puts the note next to the node. If there is no room, only the tooltip has its text.
   *
   * @param lag how far the node still is from this place
   */
  void placeNote(LabelPlacer placer, Position place, Point2D lag, double follower) {
    double d = diameter(follower);
    double gap = d / 2 + follower * HALO + 4;
    // A damaged node is wider.
    double wider = mark.markProperty().get().badge().isDamage() ? d * 0.25 : 0;
    Optional<Bounds> found =
        note.getText().isEmpty()
            ? Optional.empty()
            : placer.reserveNote(place, new Dimension2D(gap + wider, gap), noteSizes());
    note.setVisible(found.isPresent());
    found.ifPresent(
        box -> {
          alignNote(box, place.x());
          Point2D corner = placer.cornerAfterShift(box, lag);
          note.resizeRelocate(corner.getX(), corner.getY(), box.getWidth(), box.getHeight());
        });
  }

  private List<Dimension2D> noteSizes() {
    double line = Math.ceil(note.prefWidth(-1));
    List<Dimension2D> sizes =
        new ArrayList<>(List.of(new Dimension2D(line, note.prefHeight(line))));
    for (double ems : WRAPS) {
      double width = Math.ceil(ems * note.getFont().getSize());
      if (width < line) {
        sizes.add(new Dimension2D(width, note.prefHeight(width)));
      }
    }
    return sizes;
  }

  /** The lines of a wrapped note start or end at the node. */
  private void alignNote(Bounds box, double nodeX) {
    if (box.getMaxX() < nodeX) {
      note.setTextAlignment(TextAlignment.RIGHT);
      note.setAlignment(Pos.CENTER_RIGHT);
    } else if (box.getMinX() > nodeX) {
      note.setTextAlignment(TextAlignment.LEFT);
      note.setAlignment(Pos.CENTER_LEFT);
    } else {
      note.setTextAlignment(TextAlignment.CENTER);
      note.setAlignment(Pos.CENTER);
    }
  }

  @Override
  protected void layoutChildren() {
    // The ring places the parts.
  }
}
