package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.state.timeline.TimelineState;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Kind;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Row;
import io.lifeboat.console.ui.dock.timeline.SymbolPainter.Box;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** Paints the visible range of the timeline. */
final class TimelinePainter {
  /**
   * The content to paint.
   *
   * @param rows the rows that are in sight
   * @param originMicros the origin of times, or null for the start of the run
   * @param momentMicros the inspected moment, or null
   */
  record Scene(
      TimelineState timeline,
      long nowMicros,
      TimeWindow window,
      LaneRows rows,
      FaultRows faultRows,
      @Nullable Long originMicros,
      @Nullable Long momentMicros,
      @Nullable NodeId selected,
      boolean showsPreVotes) {}

  /**
   * The area to paint in.
   *
   * @param gutter the width of the lane names
   * @param right where the lanes end
   * @param bottom where the axis starts
   * @param px the size of normal text
   */
  record Frame(double gutter, double right, double bottom, double px) {}

  private record PlacedMark(Symbol symbol, double x) {}

  private final Pen pen;
  private final SymbolPainter symbols;
  private final Legend legend;
  private final Scene scene;
  private final Frame frame;
  private final I18n i18n;

  /**
   * @param legend collects the symbols that are painted
   */
  TimelinePainter(Pen pen, Legend legend, Scene scene, Frame frame, I18n i18n) {
    this.pen = pen;
    this.symbols = new SymbolPainter(pen);
    this.legend = legend;
    this.scene = scene;
    this.frame = frame;
    this.i18n = i18n;
  }

  void paint() {
    if (scene.timeline().nodes().isEmpty()) {
      String empty = i18n.text(TimelineMsg.EMPTY);
      Color muted = pen.palette().muted();
      pen.drawText(
          empty, frame.right() / 2, frame.bottom() / 2, muted, false, TextAlignment.CENTER);
      return;
    }
    scene.rows().rows().forEach(this::drawBackground);
    List<Long> ticks = ticks().within(scene.window(), scene.originMicros());
    for (long tick : ticks) {
      Long origin = scene.originMicros();
      boolean zero = origin != null && tick == origin;
      Color color = zero ? pen.palette().muted() : pen.palette().faint();
      pen.drawVerticalLine(pen.x(tick), 0, frame.bottom(), color, 1);
    }
    List<TimelineMark> marks =
        scene
            .timeline()
            .marksWithin((long) scene.window().fromMicros(), (long) scene.window().toMicros())
            .stream()
            .filter(mark -> scene.showsPreVotes() || mark.kind() != TimelineMark.Kind.POLL)
            .toList();
    List<PlacedMark> lines = placeLines(marks);
    scene.rows().rows().forEach(row -> drawRow(row, marks, lines));
    lines.forEach(line -> drawMark(line.symbol, new Box(line.x, line.x, 0, frame.bottom())));
    drawAxis(ticks);
  }

  private TimeTicks ticks() {
    return TimeTicks.of(scene.window(), pen.right() - pen.left(), frame.px() * 5.5);
  }

  private void drawBackground(Row row) {
    boolean selected = row.node() != null && row.node().equals(scene.selected());
    double from = pen.clampedX(0);
    double to = pen.clampedX(scene.nowMicros());
    if (to > from) {
      pen.fill(from, to, row.y(), row.height(), pen.palette().plot());
    }
    String name = name(row);
    if (selected) {
      Color faint = pen.palette().faint();
      pen.fill(0, frame.gutter() - frame.px() * 0.4, row.y(), row.height() - 1, faint);
    }
    Color color = selected ? pen.palette().text() : pen.palette().muted();
    double middle = BandPainter.boxIn(row, from, to).middle();
    pen.drawText(name, frame.px() * 0.9, middle, color, selected, TextAlignment.LEFT);
  }

  private String name(Row row) {
    return switch (row.kind()) {
      case FAULTS -> row.subRow() == 0 ? i18n.text(TimelineMsg.LANE_FAULTS) : "";
      case LEADERSHIP -> i18n.text(TimelineMsg.LANE_LEADER);
      case CLIENTS -> i18n.text(TimelineMsg.LANE_CLIENTS);
      case NODE -> i18n.nameOf(Objects.requireNonNull(row.node()));
    };
  }

  /** The lines that cross all lanes. */
  private List<PlacedMark> placeLines(List<TimelineMark> marks) {
    List<PlacedMark> lines =
        new ArrayList<>(
            place(
                marks.stream().filter(it -> Symbol.of(it.kind()).crossesLanes()), new LaneSpace()));
    Long moment = scene.momentMicros();
    if (moment != null && scene.window().contains(moment)) {
      lines.add(new PlacedMark(Symbol.MOMENT, pen.x(moment)));
    }
    return lines;
  }

  /** Leaves out each mark that would touch a more important one. The hover card lists them all. */
  private List<PlacedMark> place(Stream<TimelineMark> marks, LaneSpace space) {
    List<PlacedMark> placed = new ArrayList<>();
    double half = pen.markSize() / 2;
    for (PlacedMark mark :
        marks
            .map(it -> new PlacedMark(Symbol.of(it.kind()), pen.x(it.atMicros())))
            .sorted(Comparator.comparing(PlacedMark::symbol))
            .toList()) {
      if (space.isFree(mark.x - half, mark.x + half)) {
        space.take(mark.x - half, mark.x + half);
        placed.add(mark);
      }
    }
    return placed;
  }

  /** The marks take their places first, so that the words of the bands can avoid them. */
  private void drawRow(Row row, List<TimelineMark> all, List<PlacedMark> lines) {
    LaneSpace space = new LaneSpace();
    List<PlacedMark> marks = place(all.stream().filter(mark -> standsIn(mark, row)), space);
    lines.forEach(line -> space.take(line.x - 1, line.x + 1));
    BandPainter bands = new BandPainter(pen, legend, scene, i18n, row, space);
    TimelineState timeline = scene.timeline();
    switch (row.kind()) {
      case FAULTS -> bands.drawFaults(faultsOf(row));
      case LEADERSHIP -> bands.drawLeadership(timeline.leadership());
      case CLIENTS -> bands.drawClients(timeline.clients());
      case NODE ->
          Optional.ofNullable(row.node()).flatMap(timeline::lanes).ifPresent(bands::drawNode);
    }
    marks.forEach(mark -> drawMark(mark.symbol, BandPainter.boxIn(row, mark.x, mark.x)));
  }

  private static boolean standsIn(TimelineMark mark, Row row) {
    return !Symbol.of(mark.kind()).crossesLanes()
        && (mark.node() == null
            ? row.kind() == Kind.FAULTS && row.subRow() == 0
            : mark.node().equals(row.node()));
  }

  private List<FaultSpan> faultsOf(Row row) {
    return scene
        .timeline()
        .faultsWithin((long) scene.window().fromMicros(), (long) scene.window().toMicros())
        .stream()
        .filter(fault -> scene.faultRows().row(fault) == row.subRow())
        .toList();
  }

  private void drawMark(Symbol symbol, Box box) {
    symbols.draw(symbol, box);
    legend.add(symbol, false);
  }

  private void drawAxis(List<Long> ticks) {
    double y = frame.bottom();
    double half = frame.px() * 2.2;
    for (long tick : ticks) {
      double x = pen.x(tick);
      pen.drawVerticalLine(x, y, y + 4, pen.palette().faint(), 1);
      boolean cutOff = x < pen.left() + half * 0.4 || x > frame.right() - half * 0.6;
      if (!cutOff) {
        String label = ticks().label(tick, scene.originMicros(), i18n);
        Color muted = pen.palette().muted();
        pen.drawText(label, x, y + 3 + frame.px() * 0.6, muted, false, TextAlignment.CENTER);
      }
    }
  }
}
