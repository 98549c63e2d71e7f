package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.ActionButton;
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
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.shape.Circle;
import javafx.scene.text.TextAlignment;
import javafx.util.Duration;

/** One node on the ring. Its bounds are those of its largest mark; its labels lie outside. */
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
  private final Label name = Labels.plain("card-name");
  private final Label checksum = Labels.plain("card-checksum");
  private final Actions actions;
  private final ActionButton repair;
  private boolean offersRepair;
  private final Tooltip tooltip = new Tooltip();
  private Runnable onFire = () -> {};

  NodeCardView(NodeId node, Actions actions) {
    this.node = node;
    this.actions = actions;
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
    for (Label label : List.of(name, note, checksum)) {
      label.setCache(true);
      label.setManaged(false);
      label.setVisible(false);
      label.setMouseTransparent(true);
    }
    name.setId("name-" + node);
    note.setId("note-" + node);
    note.setWrapText(true);
    checksum.setId("ring-checksum-" + node);
    repair =
        new ActionButton(
            "ring-repair-" + node,
            () -> actions.submit(actions.repair(node).command()),
            "kit-primary");
    repair.setManaged(false);
    repair.setVisible(false);
    halo.getStyleClass().add("halo");
    tooltip.setShowDelay(Duration.millis(500));
    Tooltip.install(this, tooltip);
    setPickOnBounds(false);
    getChildren().addAll(halo, mark);
  }

  NodeId node() {
    return node;
  }

  /** What the ring adds next to this card. */
  List<Node> labels() {
    return List.of(name, checksum, note, repair);
  }

  /**
   * Updates the node, and returns whether its parts have kept their sizes.
   *
   * @param hasControls false on the stage
   */
  boolean show(NodeCardModel card, boolean hasControls, I18n i18n) {
    String text = card.note() == null ? "" : i18n.text(card.note());
    String digits = card.checksum().signedDigits();
    boolean offers = hasControls && card.offersRepair();
    boolean same =
        card.mark().equals(mark.markProperty().get())
            && text.length() == note.getText().length()
            && digits.length() == checksum.getText().length()
            && offers == offersRepair;
    offersRepair = offers;
    if (offers) {
      repair.show(i18n, actions.repair(node));
    }
    checksum.setText(digits);
    Labels.setTroubled(checksum, card.checksum().differs());
    mark.setMark(card.mark());
    mark.showNode(node, i18n.nameOf(node));
    name.setText(RoleMark.hasRoomFor(i18n.nameOf(node)) ? "" : i18n.nameOf(node));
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

  /** It is 0 if the mark has room for the name. */
  double nameWidth() {
    name.applyCss();
    return name.getText().isEmpty() ? 0 : Math.ceil(name.prefWidth(-1));
  }

  void placeName(LabelPlacer placer, Point2D lag, double follower) {
    Optional<Bounds> found =
        name.getText().isEmpty()
            ? Optional.empty()
            : placer.reserveAbove(
                node,
                diameter(follower) / 2 + 2,
                new Dimension2D(
                    Math.ceil(name.prefWidth(-1)), Math.ceil(1.4 * name.getFont().getSize())));
    name.setVisible(found.isPresent());
    found.ifPresent(box -> move(name, box, placer.cornerAfterShift(box, lag)));
  }

  /** The place stays reserved without digits, so that no other label jumps when they pause. */
  void placeChecksum(LabelPlacer placer, Point2D lag, double follower) {
    // The digits differ in width, but the label must not.
    double em = checksum.getFont().getSize();
    Dimension2D size =
        new Dimension2D(
            Math.ceil(em * (0.9 + 0.62 * Math.max(4, checksum.getText().length()))),
            Math.ceil(1.5 * em));
    Optional<Bounds> found =
        placer.reserveBelow(node, diameter(follower) / 2 + follower * HALO, size);
    checksum.setVisible(found.isPresent() && !checksum.getText().isEmpty());
    found.ifPresent(box -> move(checksum, box, placer.cornerAfterShift(box, lag)));
  }

  /** Puts the button next to the node's note. The node's panel has it too. */
  void placeRepair(LabelPlacer placer, Position place, Point2D lag) {
    Optional<Bounds> found = Optional.empty();
    if (offersRepair) {
      Bounds words = note.isVisible() ? note.getBoundsInParent() : getBoundsInParent();
      double width = Math.ceil(repair.prefWidth(-1));
      double left = words.getCenterX() < place.x() ? words.getMaxX() - width : words.getMinX();
      found =
          placer.reserveNear(
              new BoundingBox(
                  Math.rint(left - lag.getX()),
                  Math.rint(words.getMaxY() - lag.getY() + 4),
                  width,
                  Math.ceil(repair.prefHeight(width))));
    }
    if (found.isEmpty() && repair.isFocusWithin()) {
      requestFocus();
    }
    repair.setVisible(found.isPresent());
    found.ifPresent(box -> move(repair, box, placer.cornerAfterShift(box, lag)));
  }

  private static void move(Region label, Bounds box, Point2D corner) {
    label.resizeRelocate(corner.getX(), corner.getY(), box.getWidth(), box.getHeight());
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
    found.ifPresent(box -> {
      alignNote(box, place.x());
      move(note, box, placer.cornerAfterShift(box, lag));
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
