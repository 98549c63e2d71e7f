package io.lifeboat.console.ui.kit.control;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;

/** A layout that accepts any width and derives its height from it. */
public abstract class HeightForWidthPane extends Region {
  /** The height of the contents at this width, including insets. */
  protected abstract double heightAt(double width);

  @Override
  public final Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected final double computeMinWidth(double height) {
    return 0;
  }

  @Override
  protected final double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  @Override
  protected final double computePrefHeight(double width) {
    return width < 0 ? 0 : heightAt(width);
  }
}
