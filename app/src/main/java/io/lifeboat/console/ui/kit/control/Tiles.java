package io.lifeboat.console.ui.kit.control;

import java.util.List;
import javafx.scene.Node;

/** Lays out tiles of one size, in as few rows as their minimum width allows. */
public final class Tiles extends HeightForWidthPane {
  private static final double GAP = 10;

  public void setTiles(List<? extends Node> tiles) {
    getChildren().setAll(tiles);
  }

  private int rows(double width) {
    double least = getChildren().stream().mapToDouble(tile -> tile.minWidth(-1)).max().orElse(0);
    int fitting = Math.max(1, (int) ((width + GAP) / (least + GAP)));
    return Math.max(1, Math.ceilDiv(getChildren().size(), fitting));
  }

  private int columns(double width) {
    return Math.max(1, Math.ceilDiv(getChildren().size(), rows(width)));
  }

  private double tileWidth(double width) {
    return Math.floor((width + GAP) / columns(width) - GAP);
  }

  private double tileHeight(double width) {
    double each = tileWidth(width);
    return getChildren().stream().mapToDouble(tile -> tile.prefHeight(each)).max().orElse(0);
  }

  @Override
  protected double heightAt(double width) {
    return rows(width) * (tileHeight(width) + GAP) - GAP;
  }

  @Override
  protected void layoutChildren() {
    int columns = columns(getWidth());
    double width = tileWidth(getWidth());
    double height = tileHeight(getWidth());
    for (int i = 0; i < getChildren().size(); i++) {
      int row = i / columns;
      getChildren()
          .get(i)
          .resizeRelocate((i % columns) * (width + GAP), row * (height + GAP), width, height);
    }
  }
}
