package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Lane;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Mark;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Seen;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Span;
import io.lifeboat.console.ui.kit.control.HoverCard;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Pane;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/**
 * Draws the trainee's observations and actions, and the actual faults, on one time axis. Items have
 * hover texts and accessible descriptions.
 */
final class DebriefCanvas extends Pane {
  private static final double LABELS = 120;
  private static final double EDGE = 14;
  private static final double ROW = 22;
  private static final double GAP = 12;
  private static final double NEAR = 7;
  private static final double PX = 13;
  private static final Map<Seen, DrillMsg> SEEN =
      Map.of(
          Seen.ALARM,
          DrillMsg.ROW_ALARMS,
          Seen.CUE,
          DrillMsg.ROW_CUES,
          Seen.ACKNOWLEDGEMENT,
          DrillMsg.ROW_ACKNOWLEDGED,
          Seen.DIAGNOSIS,
          DrillMsg.ROW_DIAGNOSES,
          Seen.ACTION,
          DrillMsg.ROW_ACTIONS);
  private static final Map<Lane, DrillMsg> TRUTH =
      Map.of(
          Lane.BROKEN,
          DrillMsg.ROW_BROKEN,
          Lane.LEADER,
          DrillMsg.ROW_LEADER,
          Lane.SERVICE,
          DrillMsg.ROW_SERVICE);

  private final I18n i18n;
  private final Appearance appearance;

  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();
  private final List<HoverArea> spots = new ArrayList<>();
  private @Nullable Debrief shown;

  /** An area with a hover text. */
  private record HoverArea(double x0, double x1, double y0, double y1, String words) {}

  DebriefCanvas(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    setId("debrief-picture");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setFocusTraversable(true);
    getStyleClass().add("debrief-picture");
    getChildren().add(canvas);
    widthProperty().addListener((o, was, is) -> paint());
    appearance.themeProperty().addListener((o, was, is) -> paint());
    appearance.textScaleProperty().addListener((o, was, is) -> paint());
    i18n.languageProperty().addListener((o, was, is) -> paint());
    setOnMouseMoved(e -> showHoverText(e.getX(), e.getY(), e.getScreenX(), e.getScreenY()));
    setOnMouseExited(e -> card.hide());
  }

  void show(Debrief debrief) {
    shown = debrief;
    paint();
  }

  @Override
  protected double computePrefHeight(double width) {
    Debrief debrief = shown;
    return debrief == null ? 0 : height(debrief);
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  private double scale() {
    return appearance.textScale();
  }

  private double rowHeight() {
    return ROW * scale();
  }

  private double height(Debrief debrief) {
    int rows = SEEN.size() + malfunctionRowCount(debrief) + 2;
    return Math.ceil(rows * rowHeight() + GAP + 2 * rowHeight() * 0.8 + DrillAxis.HEIGHT * scale());
  }

  /** Overlapping malfunctions are drawn below each other. */
  private static int malfunctionRowCount(Debrief debrief) {
    return (int)
        Math.max(1, debrief.truth().stream().filter(span -> span.lane() == Lane.BROKEN).count());
  }

  private void paint() {
    requestLayout();
    Debrief debrief = shown;
    if (debrief == null || getWidth() <= LABELS + EDGE) {
      return;
    }
    double height = height(debrief);
    canvas.setWidth(getWidth());
    canvas.setHeight(height);
    spots.clear();
    Palette palette = appearance.theme().palette();
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.setFill(palette.plot());
    g.fillRect(0, 0, getWidth(), height);
    g.setFont(Fonts.of(PX * 0.86 * scale()));
    g.setTextBaseline(VPos.CENTER);
    paintLanes(new PaintPass(g, palette, debrief));
    setAccessibleText(describe(debrief));
  }

  private void paintLanes(PaintPass painting) {
    double y = painting.drawHeading(0, DrillMsg.BAND_SEEN);
    for (Seen kind : Seen.values()) {
      y = SEEN.containsKey(kind) ? painting.drawMarks(y, kind) : y;
    }
    y = painting.drawHeading(y + GAP, DrillMsg.BAND_TRUTH);
    y = painting.drawMalfunctions(y);
    y = painting.drawSpans(y, Lane.LEADER);
    y = painting.drawSpans(y, Lane.SERVICE);
    painting.drawAxis(y);
    painting.drawHolds(y);
  }

  private String describe(Debrief debrief) {
    StringJoiner all = new StringJoiner(" ");
    for (Span span : debrief.truth()) {
      if (span.lane() == Lane.BROKEN) {
        all.add(formatTime(debrief, span.fromMicros()) + " " + i18n.text(span.words()) + ".");
      }
    }
    for (Mark mark : debrief.seen()) {
      all.add(formatTime(debrief, mark.atMicros()) + " " + i18n.text(mark.words()) + ".");
    }
    return all.toString();
  }

  private static String formatTime(Debrief debrief, long micros) {
    return ElapsedTimeFormatter.minutes(debrief.elapsedMicros(micros));
  }

  private void showHoverText(double x, double y, double screenX, double screenY) {
    StringJoiner words = new StringJoiner("\n");
    spots.stream()
        .filter(spot -> x >= spot.x0 && x <= spot.x1 && y >= spot.y0 && y <= spot.y1)
        .forEach(spot -> words.add(spot.words));
    if (words.length() == 0) {
      card.hide();
    } else {
      card.show(this, screenX + 12, screenY + 14, words.toString());
    }
  }

  private final class PaintPass {
    private final GraphicsContext g;
    private final Palette palette;
    private final Debrief debrief;
    private final double left = LABELS * scale();
    private final double right = getWidth() - EDGE;

    PaintPass(GraphicsContext g, Palette palette, Debrief debrief) {
      this.g = g;
      this.palette = palette;
      this.debrief = debrief;
    }

    private double x(long micros) {
      return axis().x(debrief.elapsedMicros(micros));
    }

    private DrillAxis axis() {
      return new DrillAxis(left, right, debrief.elapsedMicros(debrief.toMicros()));
    }

    /** A hold takes no time on the drill's clock, so it is a line. */
    void drawHolds(double bottom) {
      g.setStroke(palette.text());
      g.setFill(palette.text());
      g.setLineDashes(4);
      for (Mark hold : debrief.seen()) {
        if (hold.kind() == Seen.HOLD) {
          double x = x(hold.atMicros());
          g.strokeLine(x, rowHeight() * 0.8, x, bottom);
          g.fillText(i18n.text(DrillMsg.MARK_HOLD), x, rowHeight() * 0.4);
          spots.add(new HoverArea(x - NEAR, x + NEAR, 0, bottom, i18n.text(hold.words())));
        }
      }
      g.setLineDashes();
    }

    double drawHeading(double y, DrillMsg words) {
      g.setFill(palette.text());
      g.setTextAlign(TextAlignment.LEFT);
      g.setFont(Fonts.bold(PX * 0.86 * scale()));
      g.fillText(i18n.text(words), 6, y + rowHeight() * 0.4);
      g.setFont(Fonts.of(PX * 0.86 * scale()));
      return y + rowHeight() * 0.8;
    }

    private void drawLabel(double y, DrillMsg words) {
      g.setFill(palette.muted());
      g.setTextAlign(TextAlignment.LEFT);
      g.fillText(i18n.text(words), 6, y + rowHeight() / 2, left - 10);
      g.setStroke(palette.faint());
      g.setLineWidth(1);
      g.strokeLine(left, y + rowHeight() - 0.5, right, y + rowHeight() - 0.5);
    }

    double drawMarks(double y, Seen kind) {
      drawLabel(y, Objects.requireNonNull(SEEN.get(kind)));
      for (Mark mark : debrief.seen()) {
        if (mark.kind() == kind) {
          double x = x(mark.atMicros());
          drawShape(x, y + rowHeight() / 2, kind, mark.good());
          spots.add(
              new HoverArea(
                  x - NEAR,
                  x + NEAR,
                  y,
                  y + rowHeight(),
                  formatTime(debrief, mark.atMicros()) + " " + i18n.text(mark.words())));
        }
      }
      return y + rowHeight();
    }

    /** The shape shows the kind. Good actions are filled and bad ones are crossed. */
    private void drawShape(double x, double y, Seen kind, @Nullable Boolean good) {
      double r = 5 * scale();
      Color color = good == null ? palette.line() : good ? palette.line() : palette.alarm();
      g.setStroke(color);
      g.setFill(color);
      g.setLineWidth(2);
      switch (kind) {
        case ALARM ->
            g.strokePolygon(new double[] {x - r, x + r, x}, new double[] {y + r, y + r, y - r}, 3);
        case CUE -> g.strokeOval(x - r, y - r, 2 * r, 2 * r);
        case ACKNOWLEDGEMENT, DIAGNOSIS, ACTION, HOLD -> {
          if (good != null && !good) {
            g.strokeLine(x - r, y - r, x + r, y + r);
            g.strokeLine(x - r, y + r, x + r, y - r);
          } else if (good == null) {
            g.strokeRect(x - r, y - r, 2 * r, 2 * r);
          } else {
            g.fillRect(x - r, y - r, 2 * r, 2 * r);
          }
        }
      }
    }

    double drawMalfunctions(double y) {
      drawLabel(y + (malfunctionRowCount(debrief) - 1) * rowHeight(), DrillMsg.ROW_BROKEN);
      double at = y;
      for (Span span : debrief.truth()) {
        if (span.lane() == Lane.BROKEN) {
          drawBar(at, span);
          at += rowHeight();
        }
      }
      return y + malfunctionRowCount(debrief) * rowHeight();
    }

    double drawSpans(double y, Lane lane) {
      drawLabel(y, Objects.requireNonNull(TRUTH.get(lane)));
      debrief.truth().stream()
          .filter(span -> span.lane() == lane)
          .forEach(span -> drawBar(y, span));
      return y + rowHeight();
    }

    private void drawBar(double y, Span span) {
      double x0 = x(span.fromMicros());
      double x1 = Math.max(x0 + 2, x(span.toMicros()));
      String text = i18n.text(span.words());
      g.setStroke(span.bad() ? palette.alarm() : palette.line());
      g.setLineWidth(span.bad() ? 2 : 1);
      g.setFill(palette.ground());
      g.fillRect(x0, y + 3, x1 - x0, rowHeight() - 7);
      g.strokeRect(x0, y + 3, x1 - x0, rowHeight() - 7);
      if (Fonts.width(text, g.getFont()) + 8 < x1 - x0) {
        g.setFill(palette.text());
        g.setTextAlign(TextAlignment.LEFT);
        g.fillText(text, x0 + 4, y + rowHeight() / 2);
      }
      spots.add(
          new HoverArea(
              x0 - 2,
              x1 + 2,
              y,
              y + rowHeight(),
              formatTime(debrief, span.fromMicros())
                  + " – "
                  + formatTime(debrief, span.toMicros())
                  + " "
                  + text));
    }

    void drawAxis(double y) {
      axis().draw(g, palette, rowHeight() * 0.8, y);
    }
  }
}
