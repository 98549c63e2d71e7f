package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.clients.RequestOutcome;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.control.FillBar;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.pages.degradation.traffic.TrafficModel.Chip;
import io.lifeboat.console.ui.pages.degradation.traffic.TrafficModel.Stream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Streams from the three priorities through the gateway to the outcomes. */
final class FlowPicture extends Region {
  private static final PseudoClass EMPTY = PseudoClass.getPseudoClass("empty");
  private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");
  private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");
  private static final double BAR = 8;
  private static final KeysByName<RequestPriority> SHOP_STREAMS =
      KeysByName.of(RequestPriority.class, ShopMsg.class, "stream-*");

  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private final Label offered = Labels.plain("flow-heading");
  private final Label outcome;
  private final Label queue = Labels.plain("flow-heading");
  private final FillBar queueBar = new FillBar();
  private final VBox gateway = Boxes.column("flow-gateway", queue, queueBar);
  private final List<Figure> sources = new ArrayList<>();
  private final List<Figure> sinks = new ArrayList<>();
  private final Pane chips = new Pane();
  private final RetryLane retries;
  private @Nullable TrafficModel model;
  private @Nullable FlowLayout flowLayout;

  FlowPicture(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    setId("flow");
    offered.setId("flow-offered");
    queue.setId("flow-queue");
    outcome = Labels.line(i18n.bind(DegradationPanelMsg.FLOW_OUTCOME), "flow-heading");
    for (RequestPriority priority : RequestPriority.values()) {
      sources.add(figure("flow-" + priority.name().toLowerCase(Locale.ROOT), "flow-source"));
    }
    for (RequestOutcome each : RequestOutcome.values()) {
      sinks.add(figure(each.id(), "flow-sink", each.id()));
    }
    getChildren().addAll(0, List.of(canvas, offered, outcome, gateway, chips));
    retries = new RetryLane(i18n);
    getChildren().addAll(retries.labels());
    setMinSize(0, 0);
    setPrefSize(0, 0);
    appearance.themeProperty().subscribe((was, is) -> requestLayout());
  }

  private Figure figure(String id, String... styles) {
    Figure figure = new Figure(id);
    figure.getStyleClass().addAll(styles);
    getChildren().add(figure);
    return figure;
  }

  void show(TrafficModel next) {
    model = next;
    TrafficSummary traffic = next.traffic();
    TrafficSummary before = next.before();
    offered.setText(i18n.text(next.describeOffered()));
    retries.show(next.impatient(), traffic == null ? 1 : traffic.retryFactor());
    queue.setText(
        i18n.text(
            DegradationPanelMsg.FLOW_QUEUE,
            traffic == null ? 0 : traffic.waiting(),
            traffic == null || traffic.waiting() == 0
                ? Math.min(0, next.queueGrowth())
                : next.queueGrowth()));
    queueBar.show(traffic == null ? 0 : traffic.queueShare());
    Labels.setTroubled(queueBar, traffic != null && traffic.isCongested());
    for (RequestPriority priority : RequestPriority.values()) {
      Figure figure = sources.get(priority.ordinal());
      double rate = next.of(priority).offered();
      String name = i18n.text(DegradationFormatter.of(priority).capitalised());
      if (next.isShop()) {
        figure.show(name + "  " + perSecond(rate), i18n.text(SHOP_STREAMS.text(priority)));
      } else {
        figure.show(name, perSecond(rate));
      }
      figure.pseudoClassStateChanged(EMPTY, Math.round(rate) == 0);
    }
    for (RequestOutcome each : RequestOutcome.values()) {
      Figure figure = sinks.get(each.ordinal());
      figure.setVisible(next.outcomes().contains(each));
      double rate = each.of(next.total());
      double was = before == null ? rate : each.of(before.total());
      figure.show(
          traffic == null ? "–" : perSecond(rate),
          before == null || Math.round(rate + was) == 0
              ? i18n.text(each.caption())
              : i18n.text(
                  DegradationPanelMsg.OUTCOME_WAS, Text.of(each.caption()), Math.round(was)));
      figure.pseudoClassStateChanged(EMPTY, Math.round(rate) == 0);
    }
    showChips(next.chips());
    requestLayout();
  }

  private String perSecond(double rate) {
    return i18n.text(DegradationPanelMsg.PER_SECOND, Math.round(rate));
  }

  private void showChips(List<Chip> all) {
    List<Node> labels = chips.getChildren();
    while (labels.size() < all.size()) {
      labels.add(Labels.plain());
    }
    labels.subList(all.size(), labels.size()).clear();
    for (int i = 0; i < all.size(); i++) {
      Label label = (Label) labels.get(i);
      label.setId(all.get(i).id());
      label.setText(i18n.text(all.get(i).label()));
      if (!label.getStyleClass().contains(all.get(i).style())) {
        label.getStyleClass().setAll("label", "switch-chip", all.get(i).style());
        label.applyCss();
      }
    }
  }

  @Override
  protected void layoutChildren() {
    TrafficModel shown = model;
    if (shown == null) {
      return;
    }
    double em = offered.getFont().getSize();
    double laneHeight = retries.height(getHeight(), (2.5 + 2.8 * shown.outcomes().size()) * em);
    double height = getHeight() - laneHeight;
    pseudoClassStateChanged(LOW, height < 5.5 * em * shown.outcomes().size());
    pseudoClassStateChanged(
        CROWDED,
        (retries.isShown() || shown.outcomes().contains(RequestOutcome.NOT_SENT))
            && height < 4.6 * em * shown.outcomes().size());
    double left = Math.rint((shown.isShop() ? 11 : 7) * em);
    double right = Math.rint(getWidth() - 15.5 * em);
    double top = Math.rint(gateway.prefHeight(-1) + 0.4 * em);
    double sourceWidth = left - 0.4 * em;
    double sinkX = right + BAR + 0.6 * em;
    double sinkWidth = 14.9 * em - BAR;
    offered.autosize();
    outcome.autosize();
    outcome.relocate(sinkX, 0);
    double gatewayWidth = Math.max(gateway.prefWidth(-1), 15 * em);
    gateway.resizeRelocate(
        (left + right - gatewayWidth) / 2, 0, gatewayWidth, gateway.prefHeight(-1));

    FlowLayout wanted =
        FlowLayout.of(
            Arrays.stream(RequestPriority.values()).map(shown::of).map(FlowPicture::width).toList(),
            shown.outcomes().stream().map(each -> each.of(shown.total())).toList(),
            height - top,
            sinks.getFirst().prefHeight(-1),
            retries.maxScale(laneHeight, shown.total().offered()));
    FlowLayout layout =
        flowLayout != null && flowLayout.isCloseTo(wanted, em) ? flowLayout : wanted;
    flowLayout = layout;
    placeFigures(sources, layout.left(), 0, sourceWidth, top);
    placeFigures(
        sinks.stream().filter(Node::isVisible).toList(), layout.right(), sinkX, sinkWidth, top);

    canvas.setWidth(Math.max(0, right - left + BAR));
    canvas.setHeight(Math.max(0, getHeight() - top));
    canvas.relocate(left, top);
    chips.resizeRelocate(left, top, canvas.getWidth(), Math.max(0, height - top));
    placeChips(shown.chips(), draw(shown, layout, gatewayWidth));
    if (retries.isShown()) {
      Rectangle2D lane =
          new Rectangle2D(BAR, height - top, Math.max(0, right - left - BAR), laneHeight);
      List<Double> centre = List.of(retries.centre(lane));
      placeFigures(List.of(retries.source()), centre, 0, sourceWidth, top);
      placeFigures(List.of(retries.wasted()), centre, sinkX, sinkWidth, top);
      double timedOut =
          layout.right().get(shown.outcomes().indexOf(RequestOutcome.TIMED_OUT))
              + shown.total().timedOut() * layout.scale() / 2;
      retries.draw(
          canvas.getGraphicsContext2D(),
          appearance.theme().palette(),
          lane,
          layout.scale(),
          timedOut);
    }
  }

  /** A queue that drains lets more requests end than begin. */
  private static double width(RequestRates rates) {
    return Math.max(rates.offered(), rates.ended());
  }

  private static void placeFigures(
      List<Figure> figures, List<Double> centres, double x, double width, double top) {
    for (int i = 0; i < centres.size(); i++) {
      double height = figures.get(i).prefHeight(width);
      figures.get(i).resizeRelocate(x, Math.rint(top + centres.get(i) - height / 2), width, height);
    }
  }

  /** Draws the streams, and returns the height at which each passes the gateway. */
  private Map<Stream, Double> draw(TrafficModel shown, FlowLayout layout, double gatewayWidth) {
    Palette palette = appearance.theme().palette();
    GraphicsContext g = canvas.getGraphicsContext2D();
    double end = canvas.getWidth() - BAR;
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    g.setFill(palette.text().deriveColor(0, 1, 1, 0.06));
    g.fillRoundRect(end / 2 - gatewayWidth / 2, 0, gatewayWidth, canvas.getHeight(), 10, 10);
    double[] sinkTops = new double[RequestOutcome.values().length];
    for (RequestOutcome each : shown.outcomes()) {
      double height = each.of(shown.total()) * layout.scale();
      sinkTops[each.ordinal()] = layout.right().get(shown.outcomes().indexOf(each)) - height / 2;
      g.setFill(each == RequestOutcome.SERVED ? palette.text() : each.colour(palette));
      g.fillRect(end, sinkTops[each.ordinal()], BAR, height);
    }
    Map<Stream, Double> middles = new HashMap<>();
    for (RequestPriority priority : RequestPriority.values()) {
      RequestRates rates = shown.of(priority);
      double from = layout.left().get(priority.ordinal()) - width(rates) * layout.scale() / 2;
      g.setFill(palette.text());
      g.fillRect(0, from, BAR, width(rates) * layout.scale());
      for (RequestOutcome each : shown.outcomes()) {
        double height = each.of(rates) * layout.scale();
        double to = sinkTops[each.ordinal()];
        if (height > 0) {
          g.setFill(each.fill(palette));
          fillStream(g, from, to, end, Math.max(1, height));
          middles.put(new Stream(priority, each), (from + to + height) / 2);
        }
        from += height;
        sinkTops[each.ordinal()] += height;
      }
    }
    return middles;
  }

  private static void fillStream(
      GraphicsContext g, double from, double to, double end, double height) {
    double middle = (BAR + end) / 2;
    g.beginPath();
    g.moveTo(BAR, from);
    g.bezierCurveTo(middle, from, middle, to, end, to);
    g.lineTo(end, to + height);
    g.bezierCurveTo(middle, to + height, middle, from + height, BAR, from + height);
    g.fill();
  }

  /** Puts each chip on its stream, and moves it up if a lower one has taken that place. */
  private void placeChips(List<Chip> all, Map<Stream, Double> middles) {
    ToDoubleFunction<Integer> wanted =
        i -> middles.getOrDefault(all.get(i).stream(), chips.getHeight());
    double floor = chips.getHeight();
    for (int i :
        IntStream.range(0, all.size())
            .boxed()
            .sorted(Comparator.comparingDouble(wanted).reversed())
            .toList()) {
      Label label = (Label) chips.getChildren().get(i);
      label.autosize();
      double y =
          Math.min(wanted.applyAsDouble(i) - label.getHeight() / 2, floor - label.getHeight());
      label.relocate(Math.rint((chips.getWidth() - label.getWidth()) / 2), Math.rint(y));
      floor = y - 2;
    }
  }
}
