package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.IsolationSpan;
import io.lifeboat.console.application.state.timeline.Lane;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.NodeLanes;
import io.lifeboat.console.application.state.timeline.RoleBand;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Row;
import io.lifeboat.console.ui.dock.timeline.SymbolPainter.Box;
import io.lifeboat.console.ui.dock.timeline.TimelinePainter.Scene;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;

/** Paints the bands of one row, with their words where no mark stands. */
final class BandPainter {
  private static final double TEXT_MARGIN = 4;

  /** A normal state that is narrower than this is not noticed, and needs no legend. */
  private static final double NOTICED_FROM_PX = 3;

  /**
   * One band.
   *
   * @param texts its possible labels, longest first
   */
  private record Band(Symbol symbol, Box box, List<String> texts) {}

  private final Pen pen;
  private final SymbolPainter symbols;
  private final Legend legend;
  private final TimeWindow window;
  private final long nowMicros;
  private final I18n i18n;
  private final Row row;
  private final LaneSpace space;

  /**
   * @param space what the row's marks have taken
   */
  BandPainter(Pen pen, Legend legend, Scene scene, I18n i18n, Row row, LaneSpace space) {
    this.pen = pen;
    this.symbols = new SymbolPainter(pen);
    this.legend = legend;
    this.window = scene.window();
    this.nowMicros = scene.nowMicros();
    this.i18n = i18n;
    this.row = row;
    this.space = space;
  }

  /** The bounds of a band, which leave the row's bottom edge to the line of a cut. */
  static Box boxIn(Row row, double x0, double x1) {
    double gap = Math.max(1, Math.round(row.height() * 0.12 - 0.5));
    return new Box(x0, x1, row.y() + gap - 1, row.height() - 2 * gap);
  }

  void drawNode(NodeLanes lanes) {
    List<Band> roles = bandsOf(visible(lanes.roles()), this::roleBand);
    List<Band> statuses = bandsOf(visible(lanes.statuses()), this::statusBand);
    List<Band> damage = bandsOf(visible(lanes.damage()), (box, _) -> named(Symbol.DAMAGED, box));
    List<List<Band>> layers = List.of(roles, damage, statuses);
    layers.forEach(layer -> layer.forEach(this::draw));
    // The words of a layer keep clear of what lies over it.
    for (List<Band> layer : layers.reversed()) {
      layer.forEach(this::label);
      layer.forEach(band -> space.take(band.box.x0(), band.box.x1()));
    }
    drawAll(bandsOf(visible(lanes.cuts()), this::cutBand));
  }

  void drawLeadership(Lane<LeadershipSpan> lane) {
    drawAll(bandsOf(LeaderlessPeriods.merge(visible(lane)), this::leadershipBand));
  }

  void drawClients(Lane<ClientAvailability> lane) {
    drawAll(bandsOf(visible(lane), this::clientsBand));
  }

  /** Draws faults as one band for each period in which the same ones are active. */
  void drawFaults(List<FaultSpan> faults) {
    double drawnTo = Double.NEGATIVE_INFINITY;
    for (FaultRows.Period period : FaultRows.periodsOf(faults, nowMicros)) {
      double x0 = pen.clampedX(period.fromMicros());
      double x1 = pen.clampedX(period.toMicros());
      if (x1 >= drawnTo + 1 && x1 > pen.left() && x0 < pen.right()) {
        drawnTo = Math.max(x1, x0 + 2);
        drawAll(List.of(new Band(Symbol.FAULT, boxIn(row, x0, drawnTo), namesOf(period.faults()))));
      }
    }
  }

  private List<String> namesOf(List<FaultSpan> faults) {
    List<Text> names = faults.stream().map(BandPainter::nameOf).toList();
    String all = i18n.text(TimelineMsg.BAND_FAULT_NAMES, names);
    // No count: damage is a fault to the user, but lasts in its node's lane.
    return names.size() == 1
        ? List.of(all, i18n.text(TimelineMsg.BAND_FAULT))
        : List.of(
            all,
            i18n.text(TimelineMsg.BAND_FAULT_FIRST, names.getFirst()),
            i18n.text(TimelineMsg.BAND_FAULTS));
  }

  private static Text nameOf(FaultSpan fault) {
    Text name = FaultKindNames.noun(fault.kind(), fault.targets());
    return fault.phase() == FaultPhase.FAILED ? Text.of(TimelineMsg.BAND_FAULT_FAILED, name) : name;
  }

  private <V> List<Interval<V>> visible(Lane<V> lane) {
    return lane.within((long) window.fromMicros(), (long) Math.ceil(window.toMicros()));
  }

  private <V> List<Band> bandsOf(
      List<Interval<V>> visible, BiFunction<Box, Interval<V>, Optional<Band>> describe) {
    List<Band> bands = new ArrayList<>();
    double drawnTo = Double.NEGATIVE_INFINITY;
    for (Interval<V> interval : visible) {
      double x0 = pen.clampedX(interval.fromMicros());
      double x1 = pen.clampedX(interval.endMicros(nowMicros));
      // Draw only the first band in each pixel column.
      if (x1 >= drawnTo + 1) {
        drawnTo = Math.max(x1, x0 + 1);
        describe.apply(boxIn(row, x0, drawnTo), interval).ifPresent(bands::add);
      }
    }
    return bands;
  }

  private void drawAll(List<Band> bands) {
    bands.forEach(this::draw);
    bands.forEach(this::label);
  }

  private void draw(Band band) {
    symbols.draw(band.symbol, band.box);
  }

  /** Writes the longest label for which the band has a free stretch, or else asks the legend. */
  private void label(Band band) {
    for (String text : band.texts) {
      double width = symbols.widthOf(band.symbol, text) + 2 * TEXT_MARGIN;
      OptionalDouble x = space.find(band.box.x0(), band.box.x1(), width);
      if (x.isPresent()) {
        symbols.write(band.symbol, text, x.getAsDouble() + TEXT_MARGIN, band.box);
        legend.add(band.symbol, true);
        return;
      }
    }
    boolean isAlarming = band.symbol == Symbol.NO_LEADER || band.symbol == Symbol.OUTAGE;
    if (isAlarming || band.box.x1() - band.box.x0() >= NOTICED_FROM_PX) {
      legend.add(band.symbol, false);
    }
  }

  private Optional<Band> roleBand(Box box, Interval<RoleBand> interval) {
    RoleBand band = interval.value();
    Symbol symbol =
        switch (band.role()) {
          case LEADER -> band.ready() ? Symbol.LEADER : Symbol.ELECTED;
          case CANDIDATE -> Symbol.CANDIDATE;
          case FOLLOWER -> Symbol.FOLLOWER;
          case PROMOTABLE, PASSIVE -> Symbol.NON_VOTER;
          case INACTIVE -> null;
        };
    return Optional.ofNullable(band.stale() ? Symbol.STALE_LEADER : symbol)
        .map(it -> {
          Text role = it == Symbol.NON_VOTER ? NodeFormatter.role(band.role()) : it.word();
          String withTerm = i18n.text(TimelineMsg.BAND_WITH_TERM, role, band.term());
          return new Band(it, box, List.of(withTerm, i18n.text(role)));
        });
  }

  private Optional<Band> statusBand(Box box, Interval<NodeStatus> interval) {
    return switch (interval.value()) {
      case KILLED -> named(Symbol.KILLED, box);
      case STOPPED -> named(Symbol.STOPPED, box);
      case QUARANTINED -> named(Symbol.QUARANTINED, box);
      case REMOVED -> named(Symbol.REMOVED, box);
      case FROZEN -> named(Symbol.FROZEN, box);
      case STARTING -> named(Symbol.STARTING, box);
      case NEW, RUNNING -> Optional.empty(); // The role's band says more.
    };
  }

  private Optional<Band> cutBand(Box box, Interval<IsolationSpan> interval) {
    Symbol symbol = interval.value() == IsolationSpan.FULLY ? Symbol.CUT_OFF : Symbol.PARTLY_CUT;
    return Optional.of(new Band(symbol, box, List.of()));
  }

  private Optional<Band> leadershipBand(Box box, Interval<LeadershipSpan> interval) {
    LeadershipSpan value = interval.value();
    NodeId leader = value.leader();
    if (leader == null) {
      return timed(Symbol.NO_LEADER, box, interval);
    }
    return Optional.of(
        new Band(
            value.ready() ? Symbol.LEADER : Symbol.ELECTED,
            box,
            List.of(
                i18n.text(TimelineMsg.BAND_WITH_TERM, leader, value.term()), i18n.nameOf(leader))));
  }

  private Optional<Band> clientsBand(Box box, Interval<ClientAvailability> interval) {
    return switch (interval.value()) {
      case SERVED -> named(Symbol.SERVED, box);
      case IDLE -> named(Symbol.IDLE, box);
      case PAUSED -> named(Symbol.PAUSED, box);
      case REFUSED -> named(Symbol.REFUSED, box);
      case UNAVAILABLE -> timed(Symbol.OUTAGE, box, interval);
    };
  }

  private Optional<Band> named(Symbol symbol, Box box) {
    return Optional.of(new Band(symbol, box, List.of(i18n.text(symbol.word()))));
  }

  private Optional<Band> timed(Symbol symbol, Box box, Interval<?> interval) {
    String word = i18n.text(symbol.word());
    String duration =
        DurationFormatter.of(interval.endMicros(nowMicros) - interval.fromMicros(), i18n);
    return Optional.of(new Band(symbol, box, List.of(word + " " + duration, word)));
  }
}
