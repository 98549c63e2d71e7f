package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;

/** Draws the {@link LogTails}: a row for each node, with its checksum. */
public final class LogTailsView extends Region {
  private static final int COLUMNS = 14;
  private static final double DOWN_OPACITY = 0.35;
  private static final double NAME_EMS = 2.2;
  private static final double CHECKSUM_EMS = 6.6;

  private static final List<Map.Entry<LogTails.Entry, PictureMsg>> LEGEND =
      List.of(
          Map.entry(LogTails.Entry.CURRENT, PictureMsg.LOGS_CURRENT),
          Map.entry(LogTails.Entry.EARLIER, PictureMsg.LOGS_EARLIER),
          Map.entry(LogTails.Entry.UNCOMMITTED, PictureMsg.LOGS_UNCOMMITTED),
          Map.entry(LogTails.Entry.CONFLICT, PictureMsg.LOGS_CONFLICT));

  private final boolean hasLegend;
  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private LogTails shown = new LogTails(List.of(), false);

  public LogTailsView(String id, boolean hasLegend, I18n i18n, Appearance appearance) {
    this.hasLegend = hasLegend;
    this.i18n = i18n;
    this.appearance = appearance;
    setId(id);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    canvas.setManaged(false);
    getChildren().add(canvas);
    setMinHeight(USE_PREF_SIZE);
    widthProperty().addListener((o, was, is) -> paint());
    i18n.languageProperty().addListener((o, was, is) -> paint());
    appearance.themeProperty().addListener((o, was, is) -> paint());
    appearance.textScaleProperty().addListener((o, was, is) -> paint());
  }

  public void show(ConsoleState state) {
    LogTails next = LogTails.of(state, COLUMNS);
    if (!next.equals(shown)) {
      shown = next;
      setAccessibleText(
          next.rows().stream()
              .map(row -> i18n.text(row.description()))
              .collect(Collectors.joining("; ")));
      paint();
    }
  }

  private void paint() {
    double em = Themes.textPx(appearance.textScale());
    double step = Math.round(em * (shown.rows().size() > 5 ? 1.15 : 1.55));
    setPrefHeight(step * shown.rows().size() + (hasLegend ? Math.round(1.5 * em) : 0));
    canvas.setWidth(getWidth());
    canvas.setHeight(getPrefHeight());
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    g.setTextBaseline(VPos.CENTER);
    for (int i = 0; i < shown.rows().size(); i++) {
      paint(g, shown.rows().get(i), i * step, step, em);
    }
    if (hasLegend) {
      paintLegend(g, canvas.getHeight() - Math.round(0.6 * em), 0.82 * em);
    }
  }

  private void paintLegend(GraphicsContext g, double middle, double em) {
    double side = Math.round(0.9 * em);
    double x = 0;
    for (Map.Entry<LogTails.Entry, PictureMsg> key : LEGEND) {
      paint(g, key.getKey(), new BoundingBox(x, Math.rint(middle - side / 2), side, side));
      String name = i18n.text(key.getValue());
      Color colour = appearance.theme().palette().muted();
      Canvases.setTextStyle(g, Fonts.of(em), colour, TextAlignment.LEFT, VPos.CENTER);
      g.fillText(name, x + side + 3, middle);
      x += Math.rint(side + Fonts.width(name, g.getFont()) + 0.9 * em);
    }
  }

  private void paint(GraphicsContext g, LogTails.Row row, double y, double step, double em) {
    Palette palette = appearance.theme().palette();
    double names =
        Math.max(
            NAME_EMS * em,
            em / 2 + Fonts.widest(NodeId.ALL.stream().map(i18n::nameOf), Fonts.bold(em)));
    g.setFont(Fonts.bold(em));
    g.setFill(row.runs() ? palette.text() : palette.alarm());
    g.setTextAlign(TextAlignment.LEFT);
    g.fillText(i18n.nameOf(row.node()), 0, y + step / 2);
    g.setFont(row.differs() ? Fonts.bold(em) : Fonts.of(em));
    g.setFill(row.differs() ? palette.riskText() : palette.muted());
    g.setTextAlign(TextAlignment.RIGHT);
    g.fillText(i18n.text(row.checksum()), getWidth(), y + step / 2);
    if (row.lastIndex() > 0 && row.entries().stream().allMatch(LogTails.Entry.NONE::equals)) {
      g.setFont(Fonts.of(em));
      g.setFill(palette.muted());
      g.setTextAlign(TextAlignment.LEFT);
      g.fillText(
          i18n.text(PictureMsg.LOGS_ENDS_AT, row.lastIndex()),
          names,
          y + step / 2,
          getWidth() - names - CHECKSUM_EMS * em);
      return;
    }
    double width = Math.floor((getWidth() - names - CHECKSUM_EMS * em) / (COLUMNS + 1));
    // The log of a node that is down is only its last report.
    g.setGlobalAlpha(row.runs() ? 1 : DOWN_OPACITY);
    for (int i = 0; i < COLUMNS; i++) {
      boolean right = shown.isBroken() && i >= COLUMNS / 2;
      double x = Math.round(names) + (right ? i + 1 : i) * width;
      paint(g, row.entries().get(i), new BoundingBox(x, y + 2, width - 2, step - 4));
    }
    g.setGlobalAlpha(1);
    if (shown.isBroken()) {
      g.setFill(palette.muted());
      g.setTextAlign(TextAlignment.CENTER);
      g.fillText("…", names + (COLUMNS + 1) * width / 2 - 1, y + step / 2, width);
    }
  }

  private void paint(GraphicsContext g, LogTails.Entry entry, Bounds box) {
    Palette palette = appearance.theme().palette();
    switch (entry) {
      case NONE -> {}
      case CURRENT -> fill(g, box, palette.leader());
      case EARLIER -> fill(g, box, palette.muted().interpolate(palette.node(), 0.5));
      case EARLIER_STILL -> fill(g, box, palette.muted());
      case UNCOMMITTED -> outline(g, box, palette.muted());
      case CONFLICT -> {
        outline(g, box, palette.risk());
        g.strokeLine(box.getMinX(), box.getMaxY(), box.getMaxX(), box.getMinY());
        g.strokeLine(box.getMinX(), box.getMinY(), box.getMaxX(), box.getMaxY());
      }
    }
  }

  private static void fill(GraphicsContext g, Bounds box, Color colour) {
    g.setFill(colour);
    g.fillRect(box.getMinX(), box.getMinY(), box.getWidth(), box.getHeight());
  }

  private static void outline(GraphicsContext g, Bounds box, Color colour) {
    g.setStroke(colour);
    g.setLineWidth(1);
    g.setLineDashes(2, 3);
    g.strokeRect(box.getMinX() + 0.5, box.getMinY() + 0.5, box.getWidth() - 1, box.getHeight() - 1);
    g.setLineDashes();
  }
}
