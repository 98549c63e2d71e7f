package io.lifeboat.console.ui.shell;

import io.lifeboat.console.ui.control.TabGroup;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * Lays out the centre, the side and two lower tab groups with dividers. The side and the lower area
 * can be hidden.
 */
final class Arrangement {
  private static final double MAIN_DIVIDER = 0.68;

  private static final double LOWER_DIVIDER = 0.38;

  private static final double DIVIDER = 6;

  private final SidePanel side;
  private final TabGroup bottomLeft;
  private final TabGroup bottomRight;
  private final SteadySplit upper;
  private final SteadySplit lower;
  private final SteadySplit main;
  private @Nullable Before before;

  Arrangement(Node centre, SidePanel side, TabGroup bottomLeft, TabGroup bottomRight) {
    this.side = side;
    this.bottomLeft = bottomLeft;
    this.bottomRight = bottomRight;
    upper = new SteadySplit(Orientation.HORIZONTAL, centre, side, Arrangement::centreShare);
    lower =
        new SteadySplit(Orientation.HORIZONTAL, bottomLeft, bottomRight, width -> LOWER_DIVIDER);
    main = new SteadySplit(Orientation.VERTICAL, upper, lower, height -> MAIN_DIVIDER);
    // In a low window the lower area gives way, or the status and the footer would be pushed out.
    main.setMinHeight(0);
    main.heightProperty().subscribe(this::fitLowerArea);
  }

  private void fitLowerArea() {
    bottomLeft.setMinHeight(Region.USE_COMPUTED_SIZE);
    bottomRight.setMinHeight(Region.USE_COMPUTED_SIZE);
    double room = Math.max(0, main.getHeight() - upper.minHeight(-1) - DIVIDER);
    if (room < lower.minHeight(-1)) {
      bottomLeft.setMinHeight(room);
      bottomRight.setMinHeight(room);
    }
  }

  Node pane() {
    return main;
  }

  double main() {
    return main.position();
  }

  double upper() {
    return upper.position();
  }

  double lower() {
    return lower.position();
  }

  /** Restores the user's divider positions, from 0 to 1. */
  void set(double ofMain, double ofUpper, double ofLower) {
    main.choose(ofMain);
    upper.choose(ofUpper);
    lower.choose(ofLower);
  }

  /** By default the side is as wide as its buttons need, and the ring gets the rest. */
  private static double centreShare(double width) {
    return Math.max(0.5, 1 - Math.clamp(width * 0.27, 346, 470) / width);
  }

  /** Shows only the centre during a presentation. */
  void present(boolean on) {
    if (on) {
      before = new Before(hasSide(), hasBottom());
      upper.getItems().remove(side);
      main.getItems().remove(lower);
    } else if (before != null) {
      Before was = before;
      before = null;
      if (was.side() && !hasSide()) {
        upper.getItems().add(side);
      }
      if (was.bottom() && !hasBottom()) {
        main.getItems().add(lower);
      }
    }
  }

  private boolean hasSide() {
    return upper.getItems().contains(side);
  }

  private boolean hasBottom() {
    return main.getItems().contains(lower);
  }

  /** The layout before a presentation. */
  private record Before(boolean side, boolean bottom) {}

  void toggleSide() {
    toggle(upper, side);
  }

  void toggleBottom() {
    toggle(main, lower);
  }

  void showSide() {
    if (!upper.getItems().contains(side)) {
      toggleSide();
    }
  }

  /** Shows a hidden tab group again. */
  void reveal(TabGroup tabGroup) {
    boolean atTheBottom = tabGroup == bottomLeft || tabGroup == bottomRight;
    if (atTheBottom && !main.getItems().contains(lower)) {
      toggleBottom();
    }
  }

  private static void toggle(SplitPane pane, Node panel) {
    if (!pane.getItems().remove(panel)) {
      pane.getItems().add(panel);
    }
  }
}
