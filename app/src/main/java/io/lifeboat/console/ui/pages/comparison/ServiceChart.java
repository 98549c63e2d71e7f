package io.lifeboat.console.ui.pages.comparison;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.application.scenario.comparison.ComparisonMetric;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Mark;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.RequestSample;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/**
 * Charts one cluster's requests over time: acknowledged (filled), refused (dashed) and failed
 * (hatched). Thin lines mark steps. Repainted only when size, theme or language changes.
 */
final class ServiceChart extends Region {
  private final Column column;
  private final ServiceChartScale scale;
  private final boolean withAxis;
  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();

  /**
   * Creates a chart.
   *
   * @param withAxis whether the time axis is drawn below it
   */
  ServiceChart(
      Column column, ServiceChartScale scale, boolean withAxis, I18n i18n, Appearance appearance) {
    this.column = column;
    this.scale = scale;
    this.withAxis = withAxis;
    this.i18n = i18n;
    this.appearance = appearance;
    setId("compare-chart-" + column.name());
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setAccessibleText(accessibleDescription());
    setFocusTraversable(true);
    getStyleClass().add("service-chart");
    getChildren().add(canvas);
  }

  private String accessibleDescription() {
    double most =
        column.moments().stream().mapToDouble(RequestSample::acknowledged).reduce(0, Math::max);
    String steps =
        column.steps().stream()
            .map(step -> i18n.text(ComparisonMsg.CHART_STEP, step.word(), number(step.at())))
            .collect(Collectors.joining(", "));
    return i18n.text(
        ComparisonMsg.CHART_TEXT,
        column.name(),
        figure(ComparisonMetric.ACKNOWLEDGED),
        figure(ComparisonMetric.REFUSED),
        number(valueOf(ComparisonMetric.FAILED) + valueOf(ComparisonMetric.NOT_KNOWN)),
        number(column.seconds()),
        number(Math.rint(most)),
        steps.isEmpty() ? i18n.text(ComparisonMsg.CHART_NO_STEPS) : steps);
  }

  private double valueOf(ComparisonMetric metric) {
    Number value = column.figures().get(metric);
    return value == null ? 0 : value.doubleValue();
  }

  private String figure(ComparisonMetric metric) {
    return number(valueOf(metric));
  }

  private String number(double value) {
    return i18n.text(ComparisonMsg.NUMBER, value);
  }

  private double fontSizePx() {
    return Themes.textPx(appearance.textScale());
  }

  @Override
  protected double computePrefHeight(double width) {
    return Math.rint(fontSizePx() * (withAxis ? 8.2 : 6.8));
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  @Override
  protected double computePrefWidth(double height) {
    return fontSizePx() * 30;
  }

  @Override
  protected double computeMinWidth(double height) {
    return fontSizePx() * 12;
  }

  @Override
  protected void layoutChildren() {
    double inset = snappedLeftInset();
    double width = getWidth() - 2 * inset;
    double height = getHeight() - 2 * inset;
    canvas.relocate(inset, inset);
    if (Canvases.resize(canvas, width, height)) {
      paint();
    }
  }

  /** Repaints in the current theme. */
  void paint() {
    if (canvas.getWidth() > 60 && canvas.getHeight() > 30) {
      new Painter().paint();
    }
  }

  /** The colours and dimensions of one paint pass. */
  private final class Painter {
    private final GraphicsContext g = canvas.getGraphicsContext2D();
    private final Palette palette = appearance.theme().palette();
    private final double px = fontSizePx();
    private final Font small = Fonts.of(px * 0.86);
    private final double left = px * 3.6;
    private final double right = canvas.getWidth() - px * 0.8;
    private final double top = px * 1.45;
    private final double bottom = canvas.getHeight() - (withAxis ? px * 1.5 : px * 0.25);

    void paint() {
      g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
      g.setFill(palette.plot());
      g.fillRect(left, top, right - left, bottom - top);
      drawTitle();
      drawGrid();
      if (column.moments().isEmpty()) {
        drawText(
            i18n.text(ComparisonMsg.CHART_EMPTY),
            (left + right) / 2,
            (top + bottom) / 2,
            TextAlignment.CENTER,
            VPos.CENTER);
      } else {
        traceArea(RequestSample::acknowledged);
        g.setFill(palette.line().deriveColor(0, 1, 1, 0.28));
        g.fill();
        g.setStroke(palette.line());
        drawLine(RequestSample::acknowledged, 1.5);
        drawFailedRequests();
        ServiceChartLegend.setDashedStroke(g, palette);
        drawLine(RequestSample::refused, 2);
        g.setLineDashes();
      }
      drawBursts();
      drawSteps();
    }

    /** Marks values above the scale with a triangle and a number. */
    private void drawBursts() {
      double most = 0;
      double from = 0;
      for (RequestSample moment : column.moments()) {
        boolean above = moment.acknowledged() > scale.top();
        if (above) {
          from = most > 0 ? from : moment.from();
          most = Math.max(most, moment.acknowledged());
        } else if (most > 0) {
          drawBurst(from, moment.from(), most);
          most = 0;
        }
      }
      if (most > 0) {
        drawBurst(from, scale.seconds(), most);
      }
    }

    private void drawBurst(double from, double to, double most) {
      double x = (x(from) + x(to)) / 2;
      double half = px * 0.35;
      g.setFill(palette.text());
      g.fillPolygon(
          new double[] {x - half, x + half, x},
          new double[] {top + half * 1.4, top + half * 1.4, top},
          3);
      String figure = i18n.number(most, 0);
      double after = Math.max(x + half, x(to)) + 2;
      boolean fits = after + Fonts.width(figure, small) < canvas.getWidth();
      drawText(
          figure,
          fits ? after : Math.min(x - half, x(from)) - 2,
          top,
          fits ? TextAlignment.LEFT : TextAlignment.RIGHT,
          VPos.TOP);
    }

    private void drawTitle() {
      Canvases.setTextStyle(g, Fonts.bold(px), palette.text(), TextAlignment.LEFT, VPos.TOP);
      g.fillText(column.name(), left, 0);
    }

    private void drawGrid() {
      drawText(i18n.number(scale.top(), 0), left - px * 0.4, top, TextAlignment.RIGHT, VPos.TOP);
      drawText("0", left - px * 0.4, bottom, TextAlignment.RIGHT, VPos.BOTTOM);
      g.setStroke(palette.faint());
      g.setLineWidth(1);
      g.strokeLine(left, snap(bottom - 1), right, snap(bottom - 1));
      g.strokeLine(left, snap((top + bottom) / 2), right, snap((top + bottom) / 2));
      for (double second = 0; second <= scale.seconds(); second += scale.tickInterval()) {
        double x = snap(x(second));
        g.setStroke(palette.faint());
        g.strokeLine(x, bottom - 4, x, bottom);
        if (withAxis) {
          boolean last = x > right - px * 1.5;
          drawText(
              i18n.text(ComparisonMsg.CHART_SECONDS, second),
              last ? right : x,
              bottom + px * 0.15,
              last ? TextAlignment.RIGHT : TextAlignment.CENTER,
              VPos.TOP);
        }
      }
    }

    private void drawText(String text, double x, double y, TextAlignment align, VPos base) {
      Canvases.setTextStyle(g, small, palette.muted(), align, base);
      g.fillText(text, x, y);
    }

    /** Each sample is as wide as its period. Gaps were not measured. */
    private void traceArea(ToDoubleFunction<RequestSample> value) {
      g.beginPath();
      for (RequestSample moment : column.moments()) {
        double now = value.applyAsDouble(moment);
        if (now <= 0) {
          continue;
        }
        double y = y(now);
        g.moveTo(x(moment.from()), bottom);
        g.lineTo(x(moment.from()), y);
        g.lineTo(x(moment.to()), y);
        g.lineTo(x(moment.to()), bottom);
        g.closePath();
      }
    }

    private void drawFailedRequests() {
      if (column.moments().stream().noneMatch(moment -> moment.inVain() > 0)) {
        return;
      }
      g.save();
      traceArea(RequestSample::inVain);
      g.clip();
      ServiceChartLegend.drawHatching(g, palette, left, top, right - left, bottom - top);
      g.restore();
      g.setStroke(palette.alarm());
      drawLine(RequestSample::inVain, 2);
    }

    /** Skips zero values, which would only add a line along the axis. */
    private void drawLine(ToDoubleFunction<RequestSample> value, double width) {
      g.setLineWidth(width);
      g.beginPath();
      double before = 0;
      double end = Double.NEGATIVE_INFINITY;
      for (RequestSample moment : column.moments()) {
        double now = value.applyAsDouble(moment);
        if (now > 0 || before > 0) {
          if (before == 0 || moment.from() - end > 0.5) {
            g.moveTo(x(moment.from()), y(0));
          }
          g.lineTo(x(moment.from()), y(now));
          if (now > 0) {
            g.lineTo(x(moment.to()), y(now));
          }
        }
        before = now;
        end = moment.to();
      }
      g.stroke();
    }

    private void drawSteps() {
      double free = left + Fonts.width(column.name(), Fonts.bold(px)) + px * 0.8;
      g.setLineWidth(1);
      for (Mark step : column.steps()) {
        double x = snap(x(step.at()));
        g.setStroke(palette.text());
        g.strokeLine(x, top - px * 0.3, x, bottom);
        double width = Fonts.width(step.word(), small);
        if (x - px * 0.1 >= free && x + width <= right) {
          drawText(step.word(), x, px * 0.05, TextAlignment.LEFT, VPos.TOP);
          free = x + width + px * 0.6;
        }
      }
    }

    private double x(double second) {
      return left + scale.x(second) * (right - left);
    }

    private double y(double perSecond) {
      return bottom - 1 - scale.y(perSecond) * (bottom - top - 2);
    }
  }
}
