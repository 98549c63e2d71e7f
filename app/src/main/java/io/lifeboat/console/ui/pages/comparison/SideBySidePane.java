package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.ui.kit.control.HeightForWidthPane;
import javafx.scene.layout.Region;

/**
 * Gives the first child its preferred width. The second goes next to it if there is room, otherwise
 * below.
 */
final class SideBySidePane extends HeightForWidthPane {
  private static final double GAP = 20;

  private final Region first;
  private final Region rest;
  private final double leastRest;

  /**
   * Creates the layout for two children.
   *
   * @param leastRest the width that the second child needs to fit next to the first, in pixels
   */
  SideBySidePane(Region first, Region rest, double leastRest) {
    this.first = first;
    this.rest = rest;
    this.leastRest = leastRest;
    getChildren().addAll(first, rest);
  }

  private double firstWidth(double inner) {
    return Math.min(Math.ceil(first.prefWidth(-1)), inner);
  }

  private boolean fitsSideBySide(double inner) {
    return firstWidth(inner) + GAP + leastRest <= inner;
  }

  @Override
  protected double heightAt(double width) {
    double inner = width - snappedLeftInset() - snappedRightInset();
    double own = firstWidth(inner);
    double height =
        fitsSideBySide(inner)
            ? Math.max(first.prefHeight(own), rest.prefHeight(inner - own - GAP))
            : first.prefHeight(inner) + GAP / 2 + rest.prefHeight(inner);
    return snappedTopInset() + height + snappedBottomInset();
  }

  @Override
  protected void layoutChildren() {
    double inner = getWidth() - snappedLeftInset() - snappedRightInset();
    double x = snappedLeftInset();
    double y = snappedTopInset();
    if (fitsSideBySide(inner)) {
      double own = firstWidth(inner);
      double left = inner - own - GAP;
      first.resizeRelocate(x, y, own, first.prefHeight(own));
      rest.resizeRelocate(x + own + GAP, y, left, rest.prefHeight(left));
    } else {
      double height = first.prefHeight(inner);
      first.resizeRelocate(x, y, inner, height);
      rest.resizeRelocate(x, y + height + GAP / 2, inner, rest.prefHeight(inner));
    }
  }
}
