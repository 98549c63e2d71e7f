package io.lifeboat.console.ui.traffic;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView.Flip;
import io.lifeboat.console.application.state.DegradationView.GatewaySample;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.theme.Appearance;
import io.lifeboat.console.ui.theme.Fonts;
import io.lifeboat.console.ui.theme.Palette;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import org.jspecify.annotations.Nullable;

/** The outcomes of the last minute, stacked, with a mark for each flip and each fault. */
final class MinuteChart extends Region {
  private static final long SECOND = 1_000_000;
  private static final int SECONDS = 60;
  private static final int LABEL_ROWS = 2;

  private final I18n i18n;
  private final Appearance look;
  private final Canvas canvas = new Canvas();
  private final Label caption;
  private @Nullable ConsoleState state;

  record Mark(long atMicros, Text label, boolean isByOperator) {}

  MinuteChart(I18n i18n, Appearance look) {
    this.i18n = i18n;
    this.look = look;
    setId("last-minute");
    caption = Labels.line(i18n.bind(DegradationPanelMsg.LAST_MINUTE), "caption");
    getChildren().addAll(canvas, caption);
    setMinSize(0, 0);
    setPrefSize(0, 0);
    look.themeProperty().subscribe((was, is) -> requestLayout());
  }

  void show(ConsoleState next) {
    state = next;
    requestLayout();
  }

  /** The marks of the last minute, those of the operator first, and then the newest. */
  static List<Mark> marks(ConsoleState state) {
    long from = state.nowMicros() - SECONDS * SECOND;
    List<Mark> marks = new ArrayList<>();
    for (Flip flip : state.degradation().gateway().flips()) {
      marks.add(new Mark(flip.atMicros(), flip.label(), flip.isByOperator()));
    }
    for (FaultSpan fault : state.timeline().faultsWithin(from, Long.MAX_VALUE)) {
      Text name = FaultKindNames.noun(fault.kind(), fault.targets());
      marks.add(new Mark(fault.fromMicros(), name.capitalised(), true));
    }
    // Before the first request, the policy turns on switches that need no attention.
    long firstRequest =
        state.degradation().gateway().since(from).stream()
            .filter(
                sample -> sample.figures().classes().stream().anyMatch(each -> each.ended() > 0))
            .mapToLong(GatewaySample::atMicros)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return marks.stream()
        .filter(mark -> mark.atMicros > (mark.isByOperator ? from : firstRequest))
        .sorted(
            Comparator.comparing(Mark::isByOperator).thenComparingLong(Mark::atMicros).reversed())
        .toList();
  }

  @Override
  protected void layoutChildren() {
    caption.autosize();
    caption.relocate(0, getHeight() - caption.getHeight());
    canvas.setWidth(getWidth());
    canvas.setHeight(Math.max(0, getHeight() - caption.getHeight()));
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    ConsoleState shown = state;
    if (shown != null) {
      double row = 1.35 * caption.getFont().getSize();
      drawOutcomes(g, shown, LABEL_ROWS * row + 2);
      drawMarks(g, shown, row);
    }
  }

  private double x(long micros, ConsoleState shown) {
    return canvas.getWidth() * (1 - (double) (shown.nowMicros() - micros) / (SECONDS * SECOND));
  }

  private void drawOutcomes(GraphicsContext g, ConsoleState shown, double top) {
    Palette palette = look.theme().palette();
    Collection<List<GatewaySample>> seconds =
        shown.degradation().gateway().since(shown.nowMicros() - SECONDS * SECOND).stream()
            .collect(
                Collectors.groupingBy(
                    sample -> sample.atMicros() / SECOND, TreeMap::new, Collectors.toList()))
            .values();
    List<RequestRates> rates =
        seconds.stream().map(each -> TrafficSummary.of(each).total()).toList();
    double highest = rates.stream().mapToDouble(RequestRates::offered).max().orElse(0);
    double bottom = canvas.getHeight() - 1;
    double scale = (bottom - top) / Math.max(100, highest);
    int index = 0;
    double right = 0;
    for (List<GatewaySample> second : seconds) {
      RequestRates rate = rates.get(index++);
      double from = x(second.getFirst().fromMicros(), shown);
      double left = Math.abs(from - right) < 2 ? right : Math.rint(from);
      right = Math.rint(x(second.getLast().atMicros(), shown));
      double width = right - left;
      double y = bottom;
      for (RequestOutcome each : RequestOutcome.values()) {
        double height = Math.min(each.of(rate) * scale, y - top);
        y -= height;
        g.setFill(each.fill(palette));
        g.fillRect(left, y, width, height);
      }
      g.setFill(palette.text());
      g.fillRect(left, bottom - rate.offered() * scale - 1, width, 1.5);
    }
    g.setFill(palette.faint());
    g.fillRect(0, bottom, canvas.getWidth(), 1);
  }

  /** A label that finds no free place is left out. */
  private void drawMarks(GraphicsContext g, ConsoleState shown, double row) {
    Palette palette = look.theme().palette();
    Font font = Fonts.bold(caption.getFont().getSize());
    g.setFont(font);
    g.setLineDashes(3, 3);
    List<Bounds> taken = new ArrayList<>();
    for (Mark mark : marks(shown)) {
      double x = Math.rint(x(mark.atMicros, shown)) - 0.5;
      String label = i18n.text(mark.label);
      double width = Fonts.width(label, font) + 8;
      Optional<Bounds> place =
          DoubleStream.of(x - width, x + 1)
              .filter(left -> left >= 0 && left + width <= canvas.getWidth())
              .boxed()
              .flatMap(
                  left ->
                      Stream.<Bounds>of(
                          new BoundingBox(left, row, width, row - 1),
                          new BoundingBox(left, 0, width, row - 1)))
              .filter(free -> taken.stream().noneMatch(free::intersects))
              .findFirst();
      Color colour = mark.isByOperator ? palette.notice() : palette.riskText();
      g.setFill(colour);
      g.setStroke(colour);
      place.ifPresent(
          free -> {
            taken.add(free);
            g.fillText(label, free.getMinX() + 4, free.getMinY() + 0.75 * row);
          });
      g.strokeLine(x, LABEL_ROWS * row, x, canvas.getHeight());
      place.ifPresent(free -> g.strokeLine(x, free.getMinY(), x, free.getMaxY()));
    }
  }
}
