package io.lifeboat.console.ui.kit.control;

import javafx.scene.layout.Region;

/** A partly filled horizontal bar. */
public final class FillBar extends Region {
  private final Region filled = new Region();
  private double share;

  public FillBar() {
    getStyleClass().add("share-bar");
    filled.getStyleClass().add("share-filled");
    getChildren().add(filled);
  }

  /** The filled fraction, from 0 to 1. */
  public void show(double next) {
    share = Math.clamp(next, 0, 1);
    requestLayout();
  }

  @Override
  protected void layoutChildren() {
    filled.resizeRelocate(0, 0, Math.floor(getWidth() * share), getHeight());
  }
}
