package io.lifeboat.console.ui.trend;

import static io.lifeboat.console.ui.theme.Pixels.snap;

import io.lifeboat.console.application.state.AdmissionTrends;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.trend.Series;
import io.lifeboat.console.ui.control.Canvases;
import io.lifeboat.console.ui.control.FaultFormatter;
import io.lifeboat.console.ui.control.HoverCard;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.UiMsg;
import io.lifeboat.console.ui.theme.Appearance;
import io.lifeboat.console.ui.theme.Fonts;
import io.lifeboat.console.ui.theme.Palette;
import io.lifeboat.console.ui.theme.Themes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/**
 * Charts throughput, latency, commit spread, suspicion and request handling on one time axis.
 * Unknown values are gaps. Painted four times a second during events, otherwise once a second.
 */
public final class TrendChart extends Region {
  private static final long SPAN_MICROS = 300_000_000L;
  private static final long LEAST_SPAN_MICROS = 60_000_000L;
  private static final long EVENTFUL_NANOS = 250_000_000L;

  /** The repaint interval when idle. One second is only one to five pixels wide here. */
  private static final long CALM_NANOS = 950_000_000L;

  /** The minimum height of a band, in lines of text, for its labels to fit next to it. */
  private static final double LEAST_BAND_LINES = 3.4;

  private static final double LABEL_LINES = 2.8;

  /** Enough for one band and the axis. */
  private static final double LEAST_HEIGHT = 60;

  private final I18n i18n;
  private final Appearance look;
  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();
  private @Nullable ConsoleState state;
  private long paintedSequence = -1;
  private long paintedAtNanos;
  private boolean eventful;

  public TrendChart(I18n i18n, Appearance look) {
    this.i18n = i18n;
    this.look = look;
    setId("trends");
    getStyleClass().add("trends");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setMinSize(240, LEAST_HEIGHT);
    getChildren().add(canvas);
    canvas.setOnMouseMoved(this::showFaultsAtPointer);
    canvas.setOnMouseExited(e -> card.hide());
    sceneProperty().addListener((o, was, is) -> card.hide());
    i18n.languageProperty().addListener((o, was, is) -> paint());
    look.themeProperty().addListener((o, was, is) -> paint());
    look.textScaleProperty().addListener((o, was, is) -> paint());
  }

  /** Whether events call for the higher refresh rate. */
  public void setFastRefresh(boolean next) {
    eventful = next;
  }

  /** Updates the view, and repaints when due. */
  public void show(ConsoleState next, long nowNanos) {
    state = next;
    long period = eventful ? EVENTFUL_NANOS : CALM_NANOS;
    if (next.lastSequence() != paintedSequence && nowNanos - paintedAtNanos >= period) {
      paintedAtNanos = nowNanos;
      paint();
    }
  }

  @Override
  protected void layoutChildren() {
    if (Canvases.resize(canvas, getWidth(), getHeight())) {
      paint();
    }
  }

  /** The faults that were active at the moment under the mouse. */
  private void showFaultsAtPointer(MouseEvent e) {
    ConsoleState now = state;
    if (now == null || getWidth() < 100) {
      return;
    }
    Painter painter = new Painter(now);
    long at = painter.microsAt(e.getX());
    List<FaultSpan> faults =
        painter.isInPlot(e.getX()) ? now.timeline().faultsWithin(at, at) : List.of();
    if (faults.isEmpty()) {
      card.hide();
      setAccessibleHelp(null);
      return;
    }
    String words =
        faults.stream()
            .map(fault -> FaultFormatter.describeAt(fault, at, now.nowMicros(), i18n))
            .collect(Collectors.joining("\n"));
    setAccessibleHelp(words);
    card.show(this, e.getScreenX() + 14, e.getScreenY() + 16, words);
  }

  private void paint() {
    ConsoleState now = state;
    if (now == null || getWidth() < 100 || getHeight() < LEAST_HEIGHT) {
      return;
    }
    paintedSequence = now.lastSequence();
    new Painter(now).paint();
  }

  /**
   * One figure over time.
   *
   * @param last its latest value
   * @param top the value at the upper edge
   * @param dashed a second line, or null
   */
  private record Band(
      UiMsg name, UiMsg unit, String last, double top, Series series, @Nullable Series dashed) {}

  /** The state, colours and dimensions of one paint pass. */
  private final class Painter {
    private final ConsoleState shown;
    private final GraphicsContext g = canvas.getGraphicsContext2D();
    private final Palette palette = look.theme().palette();
    private final double px = Themes.textPx(look.textScale());
    private final Font small = Fonts.of(px * 0.86);
    private final Font bold = Fonts.bold(px * 1.15);
    private final double left = px * 11.5;
    private final double right = getWidth() - px * 1.2;
    private final double axisHeight = px * 1.7;
    private final long spanMicros;

    Painter(ConsoleState shown) {
      this.shown = shown;
      long covered = 0;
      Series throughput = shown.trends().throughput();
      if (throughput.size() > 0) {
        covered = shown.nowMicros() - throughput.atMicros(0);
      }
      this.spanMicros = Math.clamp(covered, LEAST_SPAN_MICROS, SPAN_MICROS);
    }

    void paint() {
      g.clearRect(0, 0, getWidth(), getHeight());
      List<Band> bands = visibleBands();
      double gap = px * 0.7;
      double room = getHeight() - axisHeight - gap * (bands.size() - 1) - px * 0.5;
      double height = room / bands.size();
      double y = px * 0.5;
      for (Band band : bands) {
        paint(band, y, height);
        y += height + gap;
      }
      drawAxis(y - gap);
      setAccessibleText(
          i18n.text(UiMsg.TREND_THROUGHPUT)
              + " "
              + formatValue(TrendScale.lastValue(shown.trends().throughput()), 0)
              + " "
              + i18n.text(UiMsg.UNIT_PER_SECOND));
    }

    private List<Band> bands() {
      var trends = shown.trends();
      String latency = formatLatency(trends.p50Ms()) + " / " + formatLatency(trends.p99Ms());
      return List.of(
          singleSeriesBand(
              UiMsg.TREND_THROUGHPUT, UiMsg.UNIT_PER_SECOND, trends.throughput(), 10, 0),
          new Band(
              UiMsg.TREND_LATENCY,
              UiMsg.UNIT_LATENCY,
              latency,
              TrendScale.axisMaximum(5, trends.p50Ms(), trends.p99Ms()),
              trends.p50Ms(),
              trends.p99Ms()),
          singleSeriesBand(UiMsg.TREND_SPREAD, UiMsg.UNIT_ENTRIES, trends.commitSpread(), 10, 0),
          singleSeriesBand(UiMsg.TREND_SUSPICION, UiMsg.UNIT_PHI, trends.suspicion(), 8, 1));
    }

    /** The bands to draw. If space is short, omits those least relevant to degradation. */
    private List<Band> visibleBands() {
      List<Band> bands = new ArrayList<>(bands());
      int least = bands.size();
      bands.addAll(admissionBands());
      int room = Math.max(least, (int) ((getHeight() - axisHeight) / (px * LEAST_BAND_LINES)));
      for (int last = least - 1; bands.size() > room; last--) {
        bands.remove(last);
      }
      // In a very short panel the labels would overlap.
      int legible = (int) ((getHeight() - axisHeight) / (px * LABEL_LINES));
      return bands.subList(0, Math.clamp(legible, 1, bands.size()));
    }

    /** The request handling bands, if the gateway reports figures. */
    private List<Band> admissionBands() {
      AdmissionTrends admission = shown.trends().admission();
      return admission.full().size() == 0
          ? List.of()
          : List.of(
              twoSeriesBand(
                  UiMsg.TREND_ANSWERED,
                  UiMsg.UNIT_STALE_DASHED,
                  admission.full(),
                  admission.stale()),
              twoSeriesBand(
                  UiMsg.TREND_REFUSED,
                  UiMsg.UNIT_QUEUED_DASHED,
                  admission.refused(),
                  admission.queued()));
    }

    private Band twoSeriesBand(UiMsg name, UiMsg unit, Series series, Series dashed) {
      String last =
          formatValue(TrendScale.lastValue(series), 0)
              + " / "
              + formatValue(TrendScale.lastValue(dashed), 0);
      return new Band(name, unit, last, TrendScale.axisMaximum(10, series, dashed), series, dashed);
    }

    private Band singleSeriesBand(
        UiMsg name, UiMsg unit, Series series, int leastTop, int decimals) {
      String last = formatValue(TrendScale.lastValue(series), decimals);
      return new Band(name, unit, last, TrendScale.axisMaximum(leastTop, series), series, null);
    }

    private String formatLatency(Series series) {
      double last = TrendScale.lastValue(series);
      return formatValue(last, last < 10 ? 1 : 0);
    }

    private String formatValue(double value, int decimals) {
      return Double.isNaN(value) ? "–" : i18n.number(value, decimals);
    }

    private void paint(Band band, double y, double height) {
      g.setFill(palette.plot());
      g.fillRect(left, y, right - left, height);
      shadeFaultPeriods(y, height);
      drawLabels(band, y, height);
      Canvases.setTextStyle(g, small, palette.muted(), TextAlignment.RIGHT, VPos.TOP);
      g.fillText(i18n.number(band.top(), band.top() < 1 ? 1 : 0), left - px * 0.4, y);
      g.setTextBaseline(VPos.BOTTOM);
      g.fillText("0", left - px * 0.4, y + height);
      g.setStroke(palette.faint());
      g.setLineWidth(1);
      g.strokeLine(left, y + height - 0.5, right, y + height - 0.5);
      g.strokeLine(left, snap(y + height / 2), right, snap(y + height / 2));
      Series dashed = band.dashed();
      if (dashed != null) {
        g.setLineDashes(4, 3);
        drawSeries(dashed, y, height, band.top());
        g.setLineDashes();
      }
      drawSeries(band.series(), y, height, band.top());
      if (band.series().size() == 0) {
        g.setFill(palette.muted());
        g.setTextAlign(TextAlignment.CENTER);
        g.setTextBaseline(VPos.CENTER);
        g.fillText(i18n.text(UiMsg.TREND_EMPTY), (left + right) / 2, y + height / 2);
      }
    }

    private void drawLabels(Band band, double y, double height) {
      String unit = i18n.text(band.unit());
      String shorter = band.unit() == UiMsg.UNIT_LATENCY ? i18n.text(UiMsg.UNIT_MS) : "";
      double x = px * 0.9;
      g.setTextAlign(TextAlignment.LEFT);
      g.setTextBaseline(VPos.TOP);
      boolean roomy = height > px * 4;
      g.setFont(small);
      g.setFill(palette.muted());
      g.fillText(i18n.text(band.name()), x, y);
      g.setFont(bold);
      g.setFill(palette.text());
      g.fillText(band.last(), x, y + px * 1.25);
      g.setFont(small);
      g.setFill(palette.muted());
      if (roomy) {
        g.fillText(unit, x, y + px * 2.8);
      } else {
        double from = x + Fonts.width(band.last(), bold) + px * 0.4;
        double room = left - px * 2.2 - from;
        g.fillText(Fonts.width(unit, small) <= room ? unit : shorter, from, y + px * 1.55);
      }
    }

    private void drawSeries(Series series, double y, double height, double top) {
      g.setStroke(palette.line());
      g.setLineWidth(1.5);
      g.beginPath();
      boolean open = false;
      for (int i = 0; i < series.size(); i++) {
        double value = series.value(i);
        double x = x(series.atMicros(i));
        if (Double.isNaN(value) || x < left) {
          open = false;
          continue;
        }
        double at = y + height - 1 - Math.min(1, value / top) * (height - 2);
        if (open) {
          g.lineTo(x, at);
        } else {
          g.moveTo(x, at);
          open = true;
        }
      }
      g.stroke();
    }

    /** Shades the periods with active faults. Overlapping faults form one band. */
    private void shadeFaultPeriods(double y, double height) {
      long from = shown.nowMicros() - spanMicros;
      double paintedTo = left;
      for (FaultSpan fault : shown.timeline().faultsWithin(from, shown.nowMicros())) {
        Long to = fault.toMicros();
        double x0 = Math.max(left, x(fault.fromMicros()));
        double x1 = Math.max(x0 + 1, to == null ? right : Math.min(right, x(to)));
        double rest = Math.max(x0, paintedTo);
        if (x1 > rest) {
          g.setFill(palette.plot().interpolate(palette.notice(), 0.15));
          g.fillRect(rest, y, x1 - rest, height);
          paintedTo = x1;
        }
        g.setFill(palette.notice());
        g.fillRect(x0, y, x1 - x0, 2);
        if (fault.fromMicros() >= from) {
          g.fillRect(x0, y, 1.5, height);
        }
      }
    }

    private boolean isInPlot(double x) {
      return x >= left && x <= right;
    }

    private long microsAt(double x) {
      return shown.nowMicros() - (long) ((right - x) / (right - left) * spanMicros);
    }

    private double x(long atMicros) {
      double ago = (double) (shown.nowMicros() - atMicros) / spanMicros;
      return right - ago * (right - left);
    }

    private void drawAxis(double y) {
      g.setFont(small);
      g.setFill(palette.muted());
      g.setStroke(palette.faint());
      g.setTextBaseline(VPos.TOP);
      long step = spanMicros > 150_000_000L ? 60_000_000L : 15_000_000L;
      boolean narrow = (right - left) * step / spanMicros < px * 4.5;
      for (long ago = 0; ago <= spanMicros; ago += step) {
        double x = snap(right - (double) ago / spanMicros * (right - left));
        g.strokeLine(x, y, x, y + 4);
        boolean crowded = ago > 0 && (right - x < px * 4 || (ago / step % 2 == 1 && narrow));
        if (crowded) {
          continue;
        }
        g.setTextAlign(ago == 0 ? TextAlignment.RIGHT : TextAlignment.CENTER);
        String text =
            ago == 0
                ? i18n.text(UiMsg.TREND_NOW)
                : step == 60_000_000L
                    ? i18n.text(UiMsg.TREND_MINUTES, ago / 60_000_000L)
                    : i18n.text(UiMsg.TREND_SECONDS, ago / 1_000_000L);
        g.fillText(text, ago == 0 ? right : x, y + 5);
      }
    }
  }
}
