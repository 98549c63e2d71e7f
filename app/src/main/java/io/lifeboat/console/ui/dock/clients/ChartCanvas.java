package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.control.HoverCard;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/** A chart that fills its room, follows language and look, and explains what is pointed at. */
abstract class ChartCanvas extends Region {
  final I18n i18n;
  final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();

  ChartCanvas(String id, I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    setId(id);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    getChildren().add(canvas);
    canvas.setOnMouseMoved(this::explain);
    canvas.setOnMouseExited(e -> card.hide());
    sceneProperty().addListener((o, was, is) -> card.hide());
    i18n.languageProperty().addListener((o, was, is) -> repaint());
    appearance.themeProperty().addListener((o, was, is) -> repaint());
    appearance.textScaleProperty().addListener((o, was, is) -> repaint());
  }

  abstract void paint(GraphicsContext g, double width, double height);

  /** What is at this point, in words; may be empty. */
  abstract String describeAt(double x, double y);

  final void repaint() {
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    paint(g, Math.floor(canvas.getWidth()), Math.floor(canvas.getHeight()));
  }

  /** The canvas follows the chart's size, so it must not decide it. */
  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    return 0;
  }

  @Override
  protected void layoutChildren() {
    canvas.relocate(snappedLeftInset(), snappedTopInset());
    if (Canvases.resize(
        canvas,
        Math.max(0, getWidth() - snappedLeftInset() - snappedRightInset()),
        Math.max(0, getHeight() - snappedTopInset() - snappedBottomInset()))) {
      repaint();
    }
  }

  private void explain(MouseEvent e) {
    String text = describeAt(e.getX(), e.getY());
    setAccessibleHelp(text);
    if (text.isEmpty()) {
      card.hide();
    } else {
      card.show(this, e.getScreenX() + 14, e.getScreenY() + 16, text);
    }
  }
}
