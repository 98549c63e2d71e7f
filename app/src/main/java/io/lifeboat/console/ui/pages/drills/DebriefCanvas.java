package io.lifeboat.console.ui.pages.drills;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Lane;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Mark;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Seen;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Span;
import io.lifeboat.console.ui.dock.clients.ServicePlot;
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
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Pane;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/**
 * Draws what clients got, the trainee's observations and actions, and the actual faults, on one
 * time axis. Items have hover texts and accessible descriptions.
 */
final class DebriefCanvas extends Pane {
  private static final double LABELS = 120;
  private static final double EDGE = 14;
  private static final double ROW = 22;
  private static final double CLIENTS = 120;
  private static final double CLIENTS_ALONE = 152;
  private static final double SCALE_LABELS = 64;
  private static final double AXIS = 22;
  private static final double GAP = 12;
  private static final double NEAR = 7;
  private static final double PX = 13;
  private static final int WORD_ROWS = 8;
  private static final int MAX_TICKS = 8;
  private static final long SECOND = 1_000_000;
  private static final long[] STEPS = {1, 2, 5, 10, 20, 30, 60, 120, 300, 600};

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
  private final boolean hasLanes;
  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();
  private final List<HoverArea> spots = new ArrayList<>();
  private @Nullable Debrief shown;
  private @Nullable ServicePlot plot;

  /** An area with a hover text. */
  private record HoverArea(double x0, double x1, double y0, double y1, String words) {}

  /**
   * @param hasLanes false for the clients' chart alone
   */
  DebriefCanvas(I18n i18n, Appearance appearance, boolean hasLanes) {
    this.hasLanes = hasLanes;
    this.i18n = i18n;
    this.appearance = appearance;
    setId(hasLanes ? "debrief-picture" : "debrief-clients");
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

  /** The words of the marks wrap, so the height depends on the width. */
  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefHeight(double width) {
    Debrief debrief = shown;
    return debrief == null ? 0 : height(debrief, plot(debrief, width < 0 ? getWidth() : width));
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

  private double left() {
    return (hasLanes ? LABELS : SCALE_LABELS) * scale();
  }

  private double xOnClock(Debrief debrief, double width, long elapsedMicros) {
    long length = Math.max(1, debrief.elapsedMicros(debrief.toMicros()));
    return left() + (width - EDGE - left()) * elapsedMicros / length;
  }

  /** Null if the lanes are shown and there were no requests. */
  private @Nullable ServicePlot plot(Debrief debrief, double width) {
    ServiceHistory clients = debrief.clients();
    if (hasLanes && clients.bars().isEmpty()) {
      return null;
    }
    return new ServicePlot(
        clients,
        clients.scale(),
        at -> xOnClock(debrief, width, debrief.elapsedMicros(at)),
        WORD_ROWS,
        i18n,
        appearance.theme().palette(),
        Fonts.of(PX * 0.86 * scale()));
  }

  /** Where the bars of the clients' chart stand. */
  private double barsBottom() {
    return (hasLanes ? CLIENTS : CLIENTS_ALONE) * scale() - GAP;
  }

  /** Without lanes, the time axis comes between the bars and the words. */
  private double wordsTop() {
    return barsBottom() + ServicePlot.FOOT + (hasLanes ? 2 : AXIS * scale());
  }

  private double clientsHeight(@Nullable ServicePlot clients) {
    return clients == null ? 0 : wordsTop() + clients.wordsHeight() + GAP / 2;
  }

  private double height(Debrief debrief, @Nullable ServicePlot clients) {
    int rows = SEEN.size() + malfunctionRowCount(debrief) + 2;
    double lanes = rows * rowHeight() + GAP + 2 * rowHeight() * 0.8 + AXIS * scale();
    return Math.ceil(clientsHeight(clients) + (hasLanes ? lanes : 0));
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
    ServicePlot clients = plot(debrief, getWidth());
    plot = clients;
    double height = height(debrief, clients);
    canvas.setWidth(getWidth());
    canvas.setHeight(height);
    spots.clear();
    Palette palette = appearance.theme().palette();
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.setFill(palette.plot());
    g.fillRect(0, 0, getWidth(), height);
    g.setFont(Fonts.of(PX * 0.86 * scale()));
    g.setTextBaseline(VPos.CENTER);
    PaintPass painting = new PaintPass(g, palette, debrief);
    if (clients != null) {
      painting.drawClients(clients);
    }
    if (hasLanes) {
      paintLanes(painting);
    } else {
      painting.drawAxis(barsBottom() + ServicePlot.FOOT);
    }
    setAccessibleText(describe(debrief));
  }

  private void paintLanes(PaintPass painting) {
    double y = painting.drawHeading(clientsHeight(plot), DrillMsg.BAND_SEEN);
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
    if (plot != null) {
      all.add(plot.describeAll() + "\n");
    }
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
    if (plot != null && y < clientsHeight(plot)) {
      plot.describeAt(x, y).lines().forEach(words::add);
    }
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
    private final double left = left();
    private final double right = getWidth() - EDGE;

    PaintPass(GraphicsContext g, Palette palette, Debrief debrief) {
      this.g = g;
      this.palette = palette;
      this.debrief = debrief;
    }

    private double x(long micros) {
      return xOnClock(debrief, getWidth(), debrief.elapsedMicros(micros));
    }

    void drawClients(ServicePlot clients) {
      double top = drawHeading(0, DrillMsg.BAND_CLIENTS);
      clients.draw(g, top, barsBottom());
      clients.drawLegend(g, LABELS * scale(), right, top / 2);
      clients.drawWords(g, wordsTop());
    }

    /** A hold takes no time on the drill's clock, so it is a line. */
    void drawHolds(double bottom) {
      g.setStroke(palette.text());
      g.setFill(palette.text());
      g.setLineDashes(4);
      for (Mark hold : debrief.seen()) {
        if (hold.kind() == Seen.HOLD) {
          double x = x(hold.atMicros());
          g.strokeLine(x, clientsHeight(plot) + rowHeight() * 0.8, x, bottom);
          g.fillText(i18n.text(DrillMsg.MARK_HOLD), x, clientsHeight(plot) + rowHeight() * 0.4);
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
      long seconds = debrief.elapsedMicros(debrief.toMicros()) / SECOND;
      long step = STEPS[STEPS.length - 1];
      for (long each : STEPS) {
        if (seconds / each <= MAX_TICKS) {
          step = each;
          break;
        }
      }
      g.setFill(palette.muted());
      g.setTextAlign(TextAlignment.CENTER);
      for (long at = 0; at <= seconds; at += step) {
        double x = xOnClock(debrief, getWidth(), at * SECOND);
        g.setStroke(palette.faint());
        g.setLineWidth(1);
        g.strokeLine(snap(x), Math.min(y, clientsHeight(plot) + rowHeight() * 0.8), snap(x), y + 4);
        g.fillText(ElapsedTimeFormatter.minutes(at * SECOND), x, y + 13 * scale());
      }
    }
  }
}
