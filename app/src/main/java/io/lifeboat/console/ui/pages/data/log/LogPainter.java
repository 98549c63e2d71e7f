package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.pages.data.log.LogViewModel.Row;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** Paints the visible part of the logs. */
final class LogPainter {
  private final GraphicsContext g;
  private final LogViewModel model;
  private final LogViewport viewport;
  private final LogLayout layout;
  private final Palette palette;
  private final I18n i18n;
  private final Font normal;
  private final Font bold;

  LogPainter(
      GraphicsContext g,
      LogViewModel model,
      LogViewport viewport,
      LogLayout layout,
      Theme theme,
      I18n i18n) {
    this.g = g;
    this.model = model;
    this.viewport = viewport;
    this.layout = layout;
    this.palette = theme.palette();
    this.i18n = i18n;
    normal = Fonts.of(layout.px());
    bold = Fonts.bold(layout.px());
  }

  /**
   * Paints the logs.
   *
   * @param chosen the node whose row is marked, or null
   * @param selected the chosen index, 0 for none
   */
  void paint(@Nullable NodeId chosen, long selected) {
    g.clearRect(0, 0, layout.width(), layout.height());
    drawAxis(selected);
    for (int row = 0; row < model.rows().size(); row++) {
      drawNodeName(row, chosen);
      clipToCells(row);
      if (!model.rows().get(row).wiped()) {
        drawCells(row);
      }
      g.restore();
      drawOffscreenIndicator(row);
    }
    if (chosen != null && selected > 0) {
      drawSelectionFrame(chosen, selected);
    }
  }

  // Indices

  private void drawAxis(long selected) {
    double y = layout.px();
    Canvases.setTextStyle(g, normal, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
    g.fillText(i18n.text(LogMsg.AXIS_INDEX), layout.px() * 0.6, y);
    g.setTextAlign(TextAlignment.CENTER);
    long step = viewport.labelStep(layout.px() * 5.2);
    long first = Math.floorDiv(viewport.firstIndex(), step) * step;
    for (long index = first; index <= viewport.lastIndex(); index += step) {
      double x = centreX(index);
      boolean inSight = x > layout.left() + layout.px() && x < right() - layout.px();
      boolean free = selected == 0 || Math.abs(x - centreX(selected)) > layout.px() * 4.6;
      if (index >= 1 && index <= model.bounds().last() + 1 && inSight && free) {
        g.fillText(i18n.number((double) index, 0), x, y);
      }
    }
    if (selected >= 1 && viewport.firstIndex() <= selected && selected <= viewport.lastIndex()) {
      g.setFont(bold);
      g.setFill(palette.text());
      double edge = layout.px() * 2.5;
      g.fillText(
          i18n.number((double) selected, 0),
          Math.clamp(centreX(selected), layout.left() + edge, right() - edge),
          y);
    }
  }

  private double right() {
    return layout.left() + layout.cellsWidth();
  }

  private double centreX(long index) {
    return layout.left() + viewport.centreX(index);
  }

  // Names

  private void drawNodeName(int at, @Nullable NodeId chosen) {
    Row row = model.rows().get(at);
    double px = layout.px();
    double y = layout.cellTop(at) + layout.cellHeight() / 2;
    if (row.node().equals(chosen)) {
      g.setFill(palette.line());
      g.fillRect(2, layout.cellTop(at), 3, layout.cellHeight());
    }
    g.setTextAlign(TextAlignment.LEFT);
    g.setFont(Fonts.bold(px * LogLayout.NAME));
    g.setFill(row.leads() ? palette.leader() : row.running() ? palette.text() : palette.alarm());
    g.fillText(i18n.nameOf(row.node()), px * 0.8, y);
    g.setFont(normal);
    g.setFill(palette.muted());
    g.fillText(
        i18n.text(row.role()),
        layout.rolesLeft(),
        y,
        layout.left() - layout.rolesLeft() - px * 0.6);
  }

  // Cells and bands

  private void clipToCells(int row) {
    g.save();
    Canvases.clipToRectangle(
        g, layout.left() - 1, layout.rowTop(row), layout.cellsWidth() + 2, layout.rowHeight());
  }

  private void drawCells(int at) {
    Row row = model.rows().get(at);
    double y = layout.cellTop(at);
    for (LogPiece piece :
        LogPiece.of(
            row.log(),
            viewport.firstIndex(),
            viewport.lastIndex(),
            2 * viewport.indicesPerPixel())) {
      boolean celled =
          viewport.hasVisibleCells()
              && (piece.kind() == LogPiece.Kind.ENTRIES || piece.kind() == LogPiece.Kind.NOT_KNOWN);
      if (celled) {
        for (long index = piece.from(); index <= piece.to(); index++) {
          drawCell(row, piece, index, y);
        }
        if (!viewport.hasCellLabels()) {
          drawBandLabel(piece, y);
        }
      } else {
        drawBand(piece, y);
      }
    }
    if (!viewport.hasVisibleCells()) {
      row.differences().forEach(difference -> drawDifferenceBand(difference, y));
    }
  }

  private void drawCell(Row row, LogPiece piece, long index, double y) {
    double gap = viewport.cell() > 12 ? 2.5 : 0.5;
    double x = layout.left() + viewport.x(index) + gap;
    double w = viewport.cell() - 2 * gap;
    double h = layout.cellHeight();
    boolean differs = row.differsAt(index);
    if (piece.committed()) {
      drawBackground(piece, x, y, w, h);
    }
    drawBorder(piece.committed(), differs, x, y, w, h);
    if (viewport.hasCellLabels()) {
      Canvases.setTextStyle(g, normal, palette.text(), TextAlignment.CENTER, VPos.CENTER);
      String term = piece.kind() == LogPiece.Kind.ENTRIES ? Long.toString(piece.term()) : "?";
      g.fillText(term, x + w / 2, y + h / 2, w - 2);
    }
    if (differs) {
      drawConflictCorner(x, y, Math.min(w, layout.px() * 0.75));
    }
  }

  private void drawBackground(LogPiece piece, double x, double y, double w, double h) {
    switch (piece.kind()) {
      case ENTRIES -> {
        g.setFill(termColour(piece.term()));
        g.fillRect(x, y, w, h);
      }
      case MIXED -> {
        g.setFill(palette.muted());
        g.fillRect(x, y, w, h);
      }
      case NOT_KNOWN -> {
        g.setFill(palette.plot().interpolate(palette.muted(), 0.2));
        g.fillRect(x, y, w, h);
      }
      case SNAPSHOT -> drawHatching(x, y, w, h, palette.muted());
      case MISSING -> drawHatching(x, y, w, h, palette.alarm());
    }
  }

  /** The leader's term has the leader's hue, and other terms alternate between two greys. */
  private Color termColour(long term) {
    return model.leads() && term == model.term()
        ? palette.plot().interpolate(palette.leader(), 0.4)
        : palette.plot().interpolate(palette.muted(), term % 2 == 0 ? 0.2 : 0.4);
  }

  private void drawHatching(double x, double y, double w, double h, Color colour) {
    g.setFill(palette.plot());
    g.fillRect(x, y, w, h);
    g.setStroke(colour);
    g.setLineWidth(1);
    double from = Math.max(x, layout.left());
    double to = Math.min(x + w, right());
    for (double at = Math.floor(from / 7) * 7 - h; at < to; at += 7) {
      double x0 = Math.max(at, from);
      double x1 = Math.min(at + h, to);
      if (x1 > x0) {
        g.strokeLine(x0, y + h - (x0 - at), x1, y + h - (x1 - at));
      }
    }
  }

  /** Committed entries are solid, uncommitted ones dashed, and conflicting ones thick. */
  private void drawBorder(
      boolean committed, boolean differs, double x, double y, double w, double h) {
    Color colour = differs ? palette.riskText() : palette.muted();
    double width = differs ? 2.5 : 1;
    if (committed) {
      drawSolidFrame(colour, width, x, y, w, h);
      return;
    }
    g.setStroke(colour);
    g.setLineWidth(width);
    g.setLineDashes(3, 3);
    g.strokeRect(x, y, w, h);
    g.setLineDashes();
  }

  /**
   * Draws a frame as four filled bars. Without a graphics card that is much faster than stroking an
   * outline, and most of this picture is frames.
   */
  private void drawSolidFrame(Color colour, double width, double x, double y, double w, double h) {
    double half = width / 2;
    g.setFill(colour);
    g.fillRect(x - half, y - half, w + width, width);
    g.fillRect(x - half, y + h - half, w + width, width);
    g.fillRect(x - half, y + half, width, h - width);
    g.fillRect(x + w - half, y + half, width, h - width);
  }

  /** A filled corner marks a conflicting entry. */
  private void drawConflictCorner(double x, double y, double size) {
    g.setFill(palette.riskText());
    g.fillPolygon(new double[] {x, x + size, x}, new double[] {y, y, y + size}, 3);
  }

  private void drawBand(LogPiece piece, double y) {
    double x0 = Math.max(layout.left() - 4, layout.left() + viewport.x(piece.from()));
    double x1 = Math.min(right() + 4, layout.left() + viewport.x(piece.to() + 1));
    double w = Math.max(1, x1 - x0);
    drawBackground(piece, x0, y, w, layout.cellHeight());
    drawBorder(piece.committed(), false, x0, y, w, layout.cellHeight());
    drawBandLabel(piece, y);
  }

  private void drawBandLabel(LogPiece piece, double y) {
    double x0 = Math.max(layout.left(), layout.left() + viewport.x(piece.from()));
    double x1 = Math.min(right(), layout.left() + viewport.x(piece.to() + 1));
    String text =
        switch (piece.kind()) {
          case ENTRIES -> i18n.text(LogMsg.BAND_TERM, piece.term());
          case MIXED -> i18n.text(LogMsg.BAND_MIXED);
          case NOT_KNOWN -> i18n.text(LogMsg.BAND_NOT_KNOWN);
          case SNAPSHOT -> i18n.text(LogMsg.BAND_SNAPSHOT, piece.to());
          case MISSING -> i18n.text(LogMsg.BAND_MISSING);
        };
    String shorter = piece.kind() == LogPiece.Kind.ENTRIES ? Long.toString(piece.term()) : "";
    double room = x1 - x0 - 8;
    String fitting =
        Fonts.width(text, normal) <= room
            ? text
            : Fonts.width(shorter, normal) <= room ? shorter : "";
    if (!fitting.isEmpty()) {
      double w = Fonts.width(fitting, normal) + 6;
      double h = layout.px() * 1.25;
      double middle = (x0 + x1) / 2;
      double centre = y + layout.cellHeight() / 2;
      if (piece.kind() != LogPiece.Kind.ENTRIES || viewport.hasVisibleCells()) {
        g.setFill(
            piece.kind() == LogPiece.Kind.ENTRIES ? termColour(piece.term()) : palette.plot());
        g.fillRect(middle - w / 2, centre - h / 2, w, h);
      }
      Canvases.setTextStyle(g, normal, palette.text(), TextAlignment.CENTER, VPos.CENTER);
      g.fillText(fitting, middle, centre);
    }
  }

  private void drawDifferenceBand(LogDifference difference, double y) {
    double x0 = layout.left() + viewport.x(difference.from());
    double x1 = layout.left() + viewport.x(difference.to() + 1);
    if (x1 < layout.left() || x0 > right()) {
      return;
    }
    double w = Math.max(4, x1 - x0);
    drawBorder(false, true, x0, y, w, layout.cellHeight());
    drawConflictCorner(x0, y, layout.px() * 0.75);
  }

  /** Points to a log that is outside the viewport. */
  private void drawOffscreenIndicator(int at) {
    Row row = model.rows().get(at);
    NodeLog log = row.log();
    double y = layout.cellTop(at) + layout.cellHeight() / 2;
    Canvases.setTextStyle(g, normal, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
    if (row.wiped()) {
      g.fillText(i18n.text(DetectionPanelMsg.FILES_DISK_EMPTY), layout.left() + 4, y);
    } else if (log.lastIndex() == 0) {
      g.fillText(i18n.text(LogMsg.LOG_EMPTY), layout.left() + 4, y);
    } else if (log.lastIndex() < viewport.firstIndex()) {
      g.fillText(i18n.text(LogMsg.LOG_ENDS_BEFORE, log.lastIndex()), layout.left() + 4, y);
    }
  }

  // Selection

  private void drawSelectionFrame(NodeId chosen, long selected) {
    for (int row = 0; row < model.rows().size(); row++) {
      double x = layout.left() + viewport.x(selected);
      double w = Math.max(4, viewport.cell());
      boolean inSight = x + w > layout.left() && x < right();
      if (model.rows().get(row).node().equals(chosen) && inSight) {
        g.setStroke(palette.line());
        g.setLineWidth(3);
        g.strokeRect(x, layout.cellTop(row) - 1.5, w, layout.cellHeight() + 3);
      }
    }
  }
}
