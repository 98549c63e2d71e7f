package io.lifeboat.console.ui.dock.safety;

import io.lifeboat.console.application.recording.linearizability.ConflictLayout;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Band;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Bar;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Lane;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Tick;
import io.lifeboat.console.ui.kit.control.Labels;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/**
 * Draws the conflicting operations, with a lane for each client and faults in the background. Tab
 * moves between operations, and each announces its times.
 */
final class ConflictDiagram extends Pane {
  /** The width of a layout column and the height of a lane, in line heights. */
  private static final double COLUMN = 0.5;

  private static final double LANE = 1.9;
  private static final double GAP = 0.35;

  private record Placement(Region node, double column, double columns, int lane) {}

  private final List<Placement> placed = new ArrayList<>();
  private final List<Label> names = new ArrayList<>();
  private final List<Placement> bands = new ArrayList<>();
  private int columns;

  ConflictDiagram() {
    getStyleClass().add("conflict");
    setId("conflict-picture");
  }

  void show(ConflictLayout layout) {
    placed.clear();
    names.clear();
    bands.clear();
    columns = layout.width();
    for (Band band : layout.bands()) {
      Label fault = label(band.name(), "conflict-fault");
      fault.setTooltip(new Tooltip(band.name()));
      bands.add(new Placement(fault, band.from(), (double) band.to() - band.from(), 0));
    }
    for (Tick tick : layout.ticks()) {
      placed.add(new Placement(label(tick.time(), "conflict-time"), tick.at(), 0, 0));
    }
    int lane = 1;
    for (Lane each : layout.lanes()) {
      names.add(label(each.client(), "conflict-client"));
      for (Bar bar : each.bars()) {
        placed.add(
            new Placement(operationLabel(bar), bar.from(), (double) bar.to() - bar.from(), lane));
      }
      lane++;
    }
    getChildren().clear();
    bands.forEach(one -> getChildren().add(one.node()));
    getChildren().addAll(names);
    placed.forEach(one -> getChildren().add(one.node()));
  }

  private static Label operationLabel(Bar bar) {
    Label operation = label(bar.label(), "conflict-operation");
    if (bar.culprit()) {
      operation.setId("conflict-culprit");
      operation.getStyleClass().add("culprit");
    } else if (bar.open()) {
      operation.getStyleClass().add("open");
    }
    operation.setTooltip(new Tooltip(bar.spoken()));
    operation.setFocusTraversable(true);
    operation.setAccessibleRole(AccessibleRole.TEXT);
    operation.setAccessibleText(bar.spoken());
    return operation;
  }

  private static Label label(String text, String style) {
    Label label = Labels.line(text, style);
    label.setTextOverrun(OverrunStyle.CLIP);
    return label;
  }

  /** The height of a line of text, which grows with the size of the text. */
  private double lineHeight() {
    return names.isEmpty() ? 0 : Math.ceil(names.getFirst().prefHeight(-1));
  }

  private double left() {
    return names.stream().mapToDouble(name -> name.prefWidth(-1)).max().orElse(0)
        + lineHeight() * GAP;
  }

  private double laneTop(int lane) {
    return lane * LANE * lineHeight() - (lane == 0 ? 0 : LANE - 1.2) * lineHeight();
  }

  @Override
  protected double computePrefWidth(double height) {
    double widest = left() + columns * COLUMN * lineHeight();
    for (Placement one : placed) {
      if (one.columns() == 0) {
        widest =
            Math.max(
                widest, left() + one.column() * COLUMN * lineHeight() + one.node().prefWidth(-1));
      }
    }
    return Math.ceil(widest);
  }

  @Override
  protected double computePrefHeight(double width) {
    return Math.ceil(laneTop(names.size() + 1) + (bands.isEmpty() ? 0 : lineHeight()));
  }

  @Override
  protected void layoutChildren() {
    double line = lineHeight();
    double left = left();
    for (int lane = 0; lane < names.size(); lane++) {
      Label name = names.get(lane);
      name.resizeRelocate(
          0, laneTop(lane + 1) + GAP / 2 * line, left, Math.ceil(name.prefHeight(-1)));
    }
    for (Placement one : placed) {
      double width = one.columns() == 0 ? one.node().prefWidth(-1) : one.columns() * COLUMN * line;
      one.node()
          .resizeRelocate(
              left + one.column() * COLUMN * line,
              laneTop(one.lane()),
              Math.ceil(width),
              one.lane() == 0 ? line : (1 + GAP) * line);
    }
    for (Placement band : bands) {
      band.node()
          .resizeRelocate(
              left + band.column() * COLUMN * line,
              line,
              Math.ceil(band.columns() * COLUMN * line),
              getHeight() - line);
    }
  }
}
