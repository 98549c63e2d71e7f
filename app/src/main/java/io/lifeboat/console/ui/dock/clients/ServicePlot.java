package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.clients.ServiceBar;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceLayer;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Paint;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/**
 * One drawing of the clients' chart, on its owner's time axis: bars of requests per second, their
 * legend, and numbered marks.
 */
public final class ServicePlot {
  /** Bars that are at least this wide have a gap between them. */
  private static final double GAP_FROM_WIDTH = 5;

  private static final double STALL_HEIGHT = 3;

  /** The room that the axis and the line of the stalls take below the bars. */
  public static final double FOOT = STALL_HEIGHT + 3;

  /** A longer card would not fit on a small screen. */
  private static final int MAX_CARD_MARKS = 24;

  private final ServiceHistory history;
  private final double scale;
  private final LongToDoubleFunction axis;
  private final I18n i18n;
  private final Palette palette;
  private final Font font;
  private final PlotMarks marks;
  private double wordsTop = Double.POSITIVE_INFINITY;

  /**
   * An entry of the legend.
   *
   * @param layers those that it names; none for the line of the stalls
   */
  private record Key(String name, List<ServiceLayer> layers) {}

  /**
   * Prepares a drawing.
   *
   * @param scale the rate at the upper edge
   * @param axis the place of a time on the canvas
   * @param wordRows the lines that the words of the marks may take
   */
  public ServicePlot(
      ServiceHistory history,
      double scale,
      LongToDoubleFunction axis,
      int wordRows,
      I18n i18n,
      Palette palette,
      Font font) {
    this.history = history;
    this.scale = scale;
    this.axis = axis;
    this.i18n = i18n;
    this.palette = palette;
    this.font = font;
    marks = new PlotMarks(history.marks(), this::x, left(), right(), wordRows, i18n, font);
  }

  /** The height of a line of words or of the legend. */
  static double rowHeight(Font font) {
    return Math.rint(1.35 * font.getSize());
  }

  double x(long micros) {
    return Math.rint(
        axis.applyAsDouble(Math.max(history.fromMicros(), Math.min(micros, history.toMicros()))));
  }

  private double left() {
    return x(history.fromMicros());
  }

  private double right() {
    return x(history.toMicros());
  }

  /**
   * Draws the bars below the numbers of the marks, and the scale to their left.
   *
   * @param bottom the axis, below which {@link #FOOT} is taken too
   */
  public void draw(GraphicsContext g, double top, double bottom) {
    double upper = Math.rint(top + marks.numbersHeight());
    double lower = Math.rint(bottom);
    g.save();
    g.setFill(palette.faint());
    g.fillRect(left(), lower, right() - left(), 1);
    if (history.bars().isEmpty()) {
      Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.CENTER, VPos.CENTER);
      g.fillText(i18n.text(ClientsMsg.EMPTY), (left() + right()) / 2, (upper + lower) / 2);
    } else {
      drawScale(g, upper, lower);
      drawBars(g, (int) (lower - upper), lower, _ -> scale);
    }
    drawStalls(g, lower);
    marks.drawNumbers(g, palette, upper, lower);
    g.restore();
  }

  /** Draws every second at the full height, divided by the outcomes of its requests. */
  void drawShares(GraphicsContext g, double top, double bottom) {
    if (!history.bars().isEmpty()) {
      drawBars(g, (int) (bottom - top), bottom, ServiceBar::load);
    }
    drawStalls(g, bottom);
  }

  private void drawStalls(GraphicsContext g, double bottom) {
    g.setFill(palette.text());
    for (ServiceHistory.Stall stall : history.stalls()) {
      double from = x(stall.fromMicros());
      // The gap keeps the stalls between bursts of slow answers from looking like one outage.
      g.fillRect(
          Math.rint(from),
          bottom + 2,
          Math.max(1, Math.floor(x(stall.toMicros()) - from) - 1),
          STALL_HEIGHT);
    }
  }

  private void drawScale(GraphicsContext g, double top, double bottom) {
    g.setFill(palette.faint());
    g.fillRect(left(), top, right() - left(), 1);
    Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.RIGHT, VPos.CENTER);
    g.fillText(i18n.text(ClientsMsg.SCALE, scale), left() - 6, top + 2);
    g.setTextBaseline(VPos.BASELINE);
    g.fillText("0", left() - 6, bottom);
  }

  private void drawBars(
      GraphicsContext g, int height, double bottom, ToDoubleFunction<ServiceBar> scaleOf) {
    ServiceBar first = history.bars().getFirst();
    double span = (history.toMicros() - history.fromMicros()) / 1e6;
    double gap = (right() - left()) * first.seconds() / span >= GAP_FROM_WIDTH ? 1 : 0;
    for (ServiceBar bar : history.bars()) {
      // A hold takes no room on a drill's clock. Any other bar gets a pixel, however narrow.
      if (axis.applyAsDouble(bar.toMicros()) > axis.applyAsDouble(bar.fromMicros())) {
        double from = x(bar.fromMicros());
        double width = Math.max(1, x(bar.toMicros()) - from - gap);
        for (ServiceBar.Part part : bar.stack(scaleOf.applyAsDouble(bar), height)) {
          fill(g, part.layer(), from, bottom - part.top(), width, part.height());
        }
      }
    }
  }

  /** Retries are pale below a line, because they are load without an outcome. */
  private void fill(
      GraphicsContext g, ServiceLayer layer, double x, double y, double width, double height) {
    g.setFill(paint(layer));
    g.fillRect(x, y, width, height);
    if (layer == ServiceLayer.RETRIES) {
      g.setFill(palette.text());
      g.fillRect(x, y, width, 1);
    }
  }

  /** The outcomes look like the streams of the traffic, which are shown above this chart. */
  private Paint paint(ServiceLayer layer) {
    return switch (layer) {
      case SERVED -> palette.node();
      case FROM_REPLICA -> RequestOutcome.STALE.fill(palette);
      case LATE -> palette.riskFill();
      case WAITING -> palette.riskFill().deriveColor(0, 1, 1, 0.25);
      case REFUSED -> RequestOutcome.REFUSED.fill(palette);
      case TIMED_OUT -> RequestOutcome.TIMED_OUT.fill(palette);
      case NOT_SENT -> RequestOutcome.NOT_SENT.fill(palette);
      case RETRIES -> palette.notice().deriveColor(0, 1, 1, 0.08);
    };
  }

  /** The height that the words of the marks need; 0 without marks. */
  public double wordsHeight() {
    return marks.wordsHeight();
  }

  /** Draws the words of the marks, from this height down. */
  public void drawWords(GraphicsContext g, double top) {
    wordsTop = top;
    g.save();
    marks.drawWords(g, palette, top);
    g.restore();
  }

  /** Names the layers that occur, aligned to the right. */
  public void drawLegend(GraphicsContext g, double left, double right, double middle) {
    List<Key> keys = keys(right - left);
    double side = Math.rint(font.getSize()) - 1;
    double y = Math.rint(middle - side / 2);
    double x = right - width(keys);
    g.save();
    for (Key key : keys) {
      if (key.layers.isEmpty()) {
        g.setFill(palette.text());
        g.fillRect(Math.rint(x), Math.rint(middle) - 1, side, STALL_HEIGHT);
      }
      for (ServiceLayer layer : key.layers) {
        fill(g, layer, Math.rint(x), y, side, side);
        x += font.getSize();
      }
      x += (key.layers.isEmpty() ? 1.3 : 0.3) * font.getSize();
      Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
      g.fillText(key.name, x, middle);
      x += Fonts.width(key.name, font) + font.getSize();
    }
    g.restore();
  }

  /** The names that the legend shows in this width. */
  public List<String> legendNames(double room) {
    return keys(room).stream().map(Key::name).toList();
  }

  /**
   * With too little room, the ways of not being served share one name. Then those layers lose their
   * names that explain the least.
   */
  private List<Key> keys(double room) {
    List<ServiceLayer> layers = history.total().layers();
    List<Key> keys = new ArrayList<>();
    layers.forEach(layer -> keys.add(key(layer)));
    if (!history.stalls().isEmpty()) {
      keys.add(new Key(i18n.text(ClientsMsg.STALL), List.of()));
    }
    List<ServiceLayer> missed = layers.stream().filter(ServiceLayer::isNotServed).toList();
    if (width(keys) > room && missed.size() > 1) {
      int place = layers.indexOf(missed.getFirst());
      keys.subList(place, place + missed.size()).clear();
      keys.add(place, new Key(i18n.text(ClientsMsg.NOT_SERVED), missed));
    }
    for (ServiceLayer minor :
        List.of(ServiceLayer.WAITING, ServiceLayer.SERVED, ServiceLayer.FROM_REPLICA)) {
      if (width(keys) > room) {
        keys.remove(key(minor));
      }
    }
    while (!keys.isEmpty() && width(keys) > room) {
      keys.removeLast();
    }
    return keys;
  }

  private Key key(ServiceLayer layer) {
    return new Key(i18n.text(layer.label(history.hasLatencies())), List.of(layer));
  }

  private double width(List<Key> keys) {
    double em = font.getSize();
    double sum = 0;
    for (Key key : keys) {
      sum += (Math.max(1, key.layers.size()) + 1.3) * em + Fonts.width(key.name, font);
    }
    return Math.max(0, sum - em);
  }

  /** The whole chart in words. */
  public String describeAll() {
    List<String> lines = new ArrayList<>(describe(history.total()));
    lines.add(
        history.bars().isEmpty()
            ? i18n.text(ClientsMsg.EMPTY)
            : i18n.text(ClientsMsg.PEAK, history.peak()));
    if (!history.stalls().isEmpty()) {
      lines.add(i18n.text(ClientsMsg.STALLS, history.stalls().size()));
    }
    lines.addAll(marks.describeAll());
    return String.join("\n", lines);
  }

  /** The bar and the marks at this point in words, or over the words all marks; may be empty. */
  public String describeAt(double x, double y) {
    if (y >= wordsTop) {
      List<String> all = marks.describeAll();
      int earlier = Math.max(0, all.size() - MAX_CARD_MARKS);
      String last = String.join("\n", all.subList(earlier, all.size()));
      return earlier == 0 ? last : i18n.text(ClientsMsg.MORE_MARKS, earlier) + "\n" + last;
    }
    List<String> lines = new ArrayList<>();
    history.bars().stream()
        .filter(bar -> x(bar.fromMicros()) <= x && x < x(bar.toMicros()))
        .findFirst()
        .ifPresent(bar -> lines.addAll(describe(bar)));
    history.stalls().stream()
        .filter(stall -> x(stall.fromMicros()) - 1 <= x && x <= x(stall.toMicros()) + 1)
        .map(stall -> (stall.toMicros() - stall.fromMicros()) / 1e6)
        .forEach(seconds -> lines.add(i18n.text(ClientsMsg.STALL_LENGTH, seconds)));
    lines.addAll(marks.describeAt(x));
    return String.join("\n", lines);
  }

  private List<String> describe(ServiceBar bar) {
    List<String> lines = new ArrayList<>();
    for (ServiceLayer layer : bar.layers()) {
      lines.add(
          layer == ServiceLayer.RETRIES
              ? i18n.text(ClientsMsg.RETRY_COUNT, bar.retries())
              : i18n.text(ClientsMsg.COUNT, layer.count(bar), layer.label(history.hasLatencies())));
    }
    if (!lines.isEmpty()) {
      lines.addFirst(i18n.text(ClientsMsg.PERIOD, bar.seconds()));
    }
    return lines;
  }
}
