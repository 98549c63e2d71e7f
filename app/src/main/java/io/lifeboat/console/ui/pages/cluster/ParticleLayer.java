package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.pages.cluster.ParticleField.Particle;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;

/** The canvas of the messages in flight; shape by kind, so that no kind needs a colour. */
final class ParticleLayer extends Canvas {
  private static final double MARGIN = 8;

  private boolean blank = true;

  ParticleLayer() {
    setMouseTransparent(true);
    setManaged(false);
  }

  /** Covers only the ring, because each frame repaints the whole canvas. */
  void resizeToRing(RingLayout layout) {
    double left = layout.clientX();
    double right = layout.clientX();
    double top = layout.clientY();
    double bottom = layout.clientY();
    for (RingLayout.Position place : layout.places()) {
      if (place.x() < 0) {
        continue;
      }
      left = Math.min(left, place.x());
      right = Math.max(right, place.x());
      top = Math.min(top, place.y());
      bottom = Math.max(bottom, place.y());
    }
    // In a grid, links bend around the nodes between their ends.
    double margin = MARGIN + (layout.isGrid() ? layout.mark() : 0);
    setLayoutX(Math.floor(left - margin));
    setLayoutY(Math.floor(top - margin));
    setWidth(Math.ceil(right - left + 2 * margin));
    setHeight(Math.ceil(bottom - top + 2 * margin));
  }

  void draw(ParticleField field, RingLayout layout, Palette palette) {
    if (field.particles().isEmpty() && blank) {
      return;
    }
    GraphicsContext g = getGraphicsContext2D();
    g.clearRect(0, 0, getWidth(), getHeight());
    blank = field.particles().isEmpty();
    g.save();
    g.translate(-getLayoutX(), -getLayoutY());
    for (Particle particle : field.particles()) {
      if (particle.progress >= 0
          && layout.hasPosition(particle.from)
          && layout.hasPosition(particle.to)) {
        draw(g, particle, layout, palette);
      }
    }
    g.restore();
  }

  private static void draw(GraphicsContext g, Particle p, RingLayout layout, Palette palette) {
    double x = layout.pointX(p.from, p.to, p.progress);
    double y = layout.pointY(p.from, p.to, p.progress);
    if (p.lost && p.progress > 0.40) {
      g.setStroke(palette.alarm());
      g.setLineWidth(2);
      g.strokeLine(x - 4, y - 4, x + 4, y + 4);
      g.strokeLine(x - 4, y + 4, x + 4, y - 4);
      return;
    }
    if (p.response && p.kind == MessageKind.APPEND) {
      g.setFill(palette.plot());
      g.fillOval(x - 4, y - 4, 8, 8);
      g.setStroke(palette.leader());
      g.setLineWidth(1.5);
      g.strokeOval(x - 4, y - 4, 8, 8);
      return;
    }
    switch (p.kind) {
      case POLL, VOTE -> drawTriangle(g, x, y, palette, p.kind == MessageKind.VOTE);
      case HEARTBEAT -> {
        g.setFill(palette.leader());
        g.fillOval(x - 2.5, y - 2.5, 5, 5);
      }
      case CLIENT -> {
        g.setFill(palette.line());
        g.fillRect(x - 2.5, y - 2.5, 5, 5);
      }
      case APPEND -> {
        g.setFill(palette.leader());
        g.fillOval(x - 4.5, y - 4.5, 9, 9);
      }
      case INSTALL, CONFIGURE, MEMBERSHIP, TRANSFER -> {
        g.setStroke(palette.line());
        g.setLineWidth(2);
        g.strokeRect(x - 4, y - 4, 8, 8);
      }
    }
  }

  private static void drawTriangle(
      GraphicsContext g, double x, double y, Palette palette, boolean filled) {
    double[] xs = {x, x + 7, x - 7};
    double[] ys = {y - 7, y + 5, y + 5};
    g.setStroke(palette.line());
    g.setLineWidth(2);
    if (filled) {
      g.setFill(palette.line());
      g.fillPolygon(xs, ys, 3);
    }
    g.strokePolygon(xs, ys, 3);
  }
}
