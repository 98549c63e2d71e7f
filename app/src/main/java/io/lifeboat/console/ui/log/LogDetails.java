package io.lifeboat.console.ui.log;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.layout.Region;

/**
 * Lays out the details below the logs. The entry and the votes share a row, the node table goes
 * next to or below them, and the explanation takes the rest.
 */
final class LogDetails extends Region {
  private static final double GAP = 16;
  private static final double LEAST = 225;

  private final Region entry;
  private final Region votes;
  private final Region nodes;
  private final Region legend;

  LogDetails(Region entry, Region votes, Region nodes, Region legend) {
    this.entry = entry;
    this.votes = votes;
    this.nodes = nodes;
    this.legend = legend;
    getStyleClass().add("log-details");
    getChildren().addAll(entry, votes, nodes, legend);
  }

  /** Positions one child, whose height depends on its width. */
  private record Placement(Region content, double x, double width) {}

  private List<List<Placement>> rows(double width) {
    double inner = width - snappedLeftInset() - snappedRightInset();
    double table = nodes.prefWidth(-1);
    List<List<Placement>> rows = new ArrayList<>();
    if (inner >= table + 2 * LEAST + 2 * GAP) {
      double each = (inner - table - 2 * GAP) / 2;
      rows.add(
          List.of(
              new Placement(entry, 0, each),
              new Placement(votes, each + GAP, each),
              new Placement(nodes, 2 * (each + GAP), table)));
      rows.add(List.of(new Placement(legend, 0, inner)));
      return rows;
    }
    if (inner >= 2 * LEAST + GAP) {
      double each = (inner - GAP) / 2;
      rows.add(List.of(new Placement(entry, 0, each), new Placement(votes, each + GAP, each)));
    } else {
      rows.add(List.of(new Placement(entry, 0, inner)));
      rows.add(List.of(new Placement(votes, 0, inner)));
    }
    if (inner >= table + LEAST + GAP) {
      rows.add(
          List.of(
              new Placement(nodes, 0, table),
              new Placement(legend, table + GAP, inner - table - GAP)));
    } else {
      rows.add(List.of(new Placement(nodes, 0, inner)));
      rows.add(List.of(new Placement(legend, 0, inner)));
    }
    return rows;
  }

  private static double height(List<Placement> row) {
    return row.stream().mapToDouble(p -> p.content().prefHeight(p.width())).max().orElse(0);
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computeMinWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    if (width < 0) {
      return 0;
    }
    double height = snappedTopInset() + snappedBottomInset();
    for (List<Placement> row : rows(width)) {
      height += height(row) + GAP / 2;
    }
    return height;
  }

  @Override
  protected void layoutChildren() {
    double y = snappedTopInset();
    for (List<Placement> row : rows(getWidth())) {
      for (Placement place : row) {
        double own = place.content().prefHeight(place.width());
        place.content().resizeRelocate(snappedLeftInset() + place.x(), y, place.width(), own);
      }
      y += height(row) + GAP / 2;
    }
  }
}
