package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.state.timeline.AxisScale;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.paint.Paint;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/**
 * One drawing of the outcomes and the load, on its owner's time axis. The bars show shares, so that
 * an outage under a light load stays visible next to an overload.
 */
public final class ServicePlot {
  /** A light load stays low, so that an overload looks like one. */
  private static final double MIN_PEAK = 200;

  private static final double NEAR = 5;

  private final ServiceHistory history;
  private final LongToDoubleFunction axis;
  private final I18n i18n;
  private final Palette palette;
  private final Font font;
  private final List<Layer> layers = new ArrayList<>();

  private record Layer(MessageKey name, Paint fill, ToDoubleFunction<RequestCounts> count) {
    double of(RequestCounts counts) {
      return count.applyAsDouble(counts);
    }
  }

  /**
   * Prepares a drawing.
   *
   * @param axis the place of a time on the canvas
   */
  public ServicePlot(
      ServiceHistory history, LongToDoubleFunction axis, I18n i18n, Palette palette, Font font) {
    this.history = history;
    this.axis = axis;
    this.i18n = i18n;
    this.palette = palette;
    this.font = font;
    for (RequestOutcome each : RequestOutcome.values()) {
      layers.add(
          new Layer(
              each.caption(),
              each == RequestOutcome.SERVED ? palette.node() : each.fill(palette),
              counts -> each.of(RequestRates.of(counts, 1))));
    }
    layers.add(
        new Layer(
            ClientsMsg.WAITING, palette.risk().deriveColor(0, 1, 1, 0.2), RequestCounts::open));
  }

  private double x(long micros) {
    return Math.rint(axis.applyAsDouble(Math.min(micros, history.toMicros())));
  }

  /** Draws the bars below the labels of the marks, and the scale to the left of the axis. */
  public void draw(GraphicsContext g, double top, double bottom) {
    double row = Math.rint(1.4 * font.getSize());
    int rows = bottom - top > 6 * row ? 2 : 1;
    g.save();
    drawBars(g, Math.rint(top + rows * row + 2), Math.rint(bottom));
    drawMarks(g, top, row, rows, bottom);
    g.restore();
  }

  private void drawBars(GraphicsContext g, double top, double bottom) {
    double left = x(history.fromMicros());
    double right = x(history.toMicros());
    g.setFill(palette.faint());
    g.fillRect(left, bottom, right - left, 1);
    if (history.bars().isEmpty()) {
      Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.CENTER, VPos.CENTER);
      g.fillText(i18n.text(ClientsMsg.EMPTY), (left + right) / 2, (top + bottom) / 2);
      return;
    }
    for (ServiceHistory.Bar bar : history.bars()) {
      double from = x(bar.fromMicros());
      double y = top;
      double sum = 0;
      for (Layer layer : layersIn(bar.counts()).reversed()) {
        sum += layer.of(bar.counts());
        // Rounded up, so that even one failure among thousands gets a pixel.
        double next = top + Math.ceil((bottom - top) * (sum / bar.requests()));
        g.setFill(layer.fill);
        g.fillRect(from, y, x(bar.toMicros()) - from, next - y);
        y = next;
      }
    }
    g.setFill(stallFill());
    for (ServiceHistory.Stall stall : history.stalls()) {
      double from = x(stall.fromMicros());
      g.fillRect(from, top, Math.max(1, x(stall.toMicros()) - from), bottom - top);
    }
    drawLoad(g, left, top, bottom);
  }

  /** Translucent, so that the outcomes of those requests show through. */
  private Color stallFill() {
    return palette.alarm().deriveColor(0, 1, 1, 0.35);
  }

  private void drawLoad(GraphicsContext g, double left, double top, double bottom) {
    double peak = peak();
    g.setFill(palette.text());
    double lastX = -1;
    double lastY = 0;
    // Rectangles on whole pixels cost far less than a path without a graphics card.
    for (ServiceHistory.Bar bar : history.bars()) {
      double from = x(bar.fromMicros());
      double y = Math.rint(bottom - 1 - (bottom - 1 - top) * bar.perSecond() / peak);
      if (from == lastX && y != lastY) {
        g.fillRect(from, Math.min(y, lastY), 1, Math.abs(y - lastY) + 1);
      }
      lastX = x(bar.toMicros());
      lastY = y;
      g.fillRect(from, y, lastX - from, 1);
    }
    Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.RIGHT, VPos.TOP);
    g.fillText(i18n.text(DegradationPanelMsg.PER_SECOND, peak), left - 6, top - 4);
    g.setTextBaseline(VPos.BASELINE);
    g.fillText("0", left - 6, bottom);
    if (bottom - top > 3.5 * font.getSize()) {
      String name = i18n.text(ClientsMsg.LOAD);
      double middle = Math.rint((top + bottom) / 2);
      g.setTextBaseline(VPos.CENTER);
      g.fillText(name, left - 6, middle);
      g.setFill(palette.text());
      g.fillRect(Math.rint(left - 22 - Fonts.width(name, font)), middle, 12, 1);
    }
  }

  /** The highest rate, rounded up so that the scale rarely changes. */
  private double peak() {
    double peak = MIN_PEAK;
    for (ServiceHistory.Bar bar : history.bars()) {
      peak = Math.max(peak, bar.perSecond());
    }
    return AxisScale.roundUp(peak);
  }

  /** A mark whose label finds no free place is only a tick, which the pointer explains. */
  private void drawMarks(GraphicsContext g, double top, double row, int rows, double bottom) {
    Font bold = Fonts.bold(font.getSize());
    double base = top + rows * row;
    List<Rectangle2D> taken = new ArrayList<>();
    List<Double> lines = new ArrayList<>();
    g.setLineWidth(1);
    g.setLineDashes(3, 3);
    for (ServiceMark mark : history.marks()) {
      double x = x(mark.atMicros()) - 0.5;
      String label = i18n.text(mark.label());
      Color colour =
          switch (mark.kind()) {
            case COMMAND, RESET -> palette.notice();
            case ALARM -> palette.riskText();
            case LOOK, POLICY -> palette.muted();
          };
      Canvases.setTextStyle(g, bold, colour, TextAlignment.LEFT, VPos.CENTER);
      g.setStroke(colour);
      Rectangle2D place =
          places(x, Fonts.width(label, bold) + 10, base, row, rows).stream()
              .filter(free -> taken.stream().noneMatch(free::intersects))
              .findFirst()
              .orElse(null);
      boolean isCrowded =
          mark.kind() == ServiceMark.Kind.POLICY
              && lines.stream().anyMatch(line -> Math.abs(line - x) < row);
      if (place == null || isCrowded) {
        g.fillRect(x - 0.5, base - 2, 1, 4);
      } else {
        taken.add(place);
        lines.add(x);
        g.fillText(label, place.getMinX() + 5, place.getMinY() + row / 2);
        g.strokeLine(x, place.getMinY() + 3, x, place.getMaxY());
        g.strokeLine(x, base + 2, x, bottom);
      }
    }
  }

  /**
   * The places for a label on both sides of its line, the lowest first. On the right, it is above
   * its effect.
   */
  private List<Rectangle2D> places(double line, double width, double base, double row, int rows) {
    List<Rectangle2D> places = new ArrayList<>();
    for (int above = 1; above <= rows; above++) {
      for (double left : new double[] {line, line - width}) {
        if (left >= x(history.fromMicros()) - 1 && left + width <= x(history.toMicros())) {
          places.add(new Rectangle2D(left, base - above * row, width, row - 1));
        }
      }
    }
    return places;
  }

  /** Names the outcomes that occur. If there is too little room, the first ones are left out. */
  public void drawLegend(GraphicsContext g, double left, double right, double middle) {
    List<Layer> named = new ArrayList<>(layersIn(history.total()));
    if (!history.stalls().isEmpty()) {
      named.add(new Layer(ClientsMsg.STALL, stallFill(), _ -> 0));
    }
    while (!named.isEmpty() && legendWidth(named) > right - left) {
      named = named.subList(1, named.size());
    }
    double em = Math.rint(font.getSize());
    double x = (left + right - legendWidth(named) + em) / 2;
    g.save();
    for (Layer layer : named) {
      g.setFill(layer.fill);
      g.fillRect(Math.rint(x), Math.rint(middle - em / 2) + 1, em - 1, em - 1);
      Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
      g.fillText(i18n.text(layer.name), x + 1.3 * em, middle);
      x += legendWidth(List.of(layer));
    }
    g.restore();
  }

  private double legendWidth(List<Layer> named) {
    return named.stream()
        .mapToDouble(layer -> Fonts.width(i18n.text(layer.name), font) + 2.3 * font.getSize())
        .sum();
  }

  private List<Layer> layersIn(RequestCounts counts) {
    return layers.stream().filter(layer -> layer.of(counts) > 0).toList();
  }

  /** The whole chart in words. */
  String describeAll() {
    return describe(history.total(), history.marks().stream());
  }

  /** The bar and the marks at this place in words; empty if there are none. */
  public String describeAt(double place) {
    return describe(
        history.bars().stream()
            .filter(bar -> x(bar.fromMicros()) <= place && place < x(bar.toMicros()))
            .map(ServiceHistory.Bar::counts)
            .findFirst()
            .orElse(RequestCounts.NONE),
        history.marks().stream().filter(mark -> Math.abs(x(mark.atMicros()) - place) <= NEAR));
  }

  private String describe(RequestCounts counts, Stream<ServiceMark> marks) {
    return Stream.concat(
            layersIn(counts).stream()
                .map(layer -> Text.of(ClientsMsg.COUNT, layer.of(counts), Text.of(layer.name))),
            marks.sorted(Comparator.comparingLong(ServiceMark::atMicros)).map(ServiceMark::label))
        .map(i18n::text)
        .collect(Collectors.joining("\n"));
  }
}
