package io.lifeboat.console.application.recording.report;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.IsolationSpan;
import io.lifeboat.console.application.state.timeline.Lane;
import io.lifeboat.console.application.state.timeline.NodeLanes;
import io.lifeboat.console.application.state.timeline.RoleBand;
import io.lifeboat.console.application.state.timeline.TimelineState;
import io.lifeboat.console.application.text.ReportMsg;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Draws the timeline of a run as SVG: a lane for each node, one for clients, and as many as
 * necessary for overlapping faults. Normal states are grey; abnormal ones differ in both shape and
 * colour.
 */
final class TimelineSvg {
  private static final int WIDTH = 1_000;
  private static final int LEFT = 110;
  private static final int RIGHT = 20;
  private static final int TOP = 24;
  private static final int LANE = 26;
  private static final int BAND = 16;
  private static final int MAX_FAULT_ROWS = 12;
  private static final long[] STEPS_MS = {
    100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000, 120_000, 300_000, 600_000,
    1_800_000, 3_600_000
  };
  private static final int MAX_TICKS = 10;
  private static final List<Sample> LEGEND =
      List.of(
          new Sample("leader", ReportMsg.LEGEND_LEADER),
          new Sample("follower", ReportMsg.LEGEND_FOLLOWER),
          new Sample("candidate", ReportMsg.LEGEND_CANDIDATE),
          new Sample("down", ReportMsg.LEGEND_DOWN),
          new Sample("cut", ReportMsg.LEGEND_CUT, 8, 4),
          new Sample("served", ReportMsg.LEGEND_SERVED),
          new Sample("unavailable", ReportMsg.LEGEND_UNAVAILABLE),
          new Sample("refused", ReportMsg.LEGEND_REFUSED),
          new Sample("fault", ReportMsg.LEGEND_FAULT));

  private final ReportFormatter formatter;
  private final TimelineState timeline;
  private final long endMicros;
  private final List<Row> lanes = new ArrayList<>();

  record Drawing(
      ReportMsg heading, int height, List<Label> ticks, List<Row> lanes, List<Sample> legend) {}

  record Label(String style, double x, String text) {}

  record Band(
      String style,
      double x,
      int y,
      double width,
      int height,
      String title,
      @Nullable Label label) {}

  record Row(Object name, int baseline, List<Band> bands) {}

  record Sample(String style, ReportMsg name, int y, int height) {
    Sample(String style, ReportMsg name) {
      this(style, name, 1, 12);
    }
  }

  TimelineSvg(ReportFormatter formatter, RunReport report) {
    this.formatter = formatter;
    this.timeline = report.last().timeline();
    this.endMicros = Math.max(1, report.recording().lengthMicros());
  }

  Drawing draw() {
    timeline.nodes().forEach(this::drawNodeLane);
    addLane(ReportMsg.LANE_CLIENTS);
    for (Interval<ClientAvailability> clients : intervals(timeline.clients())) {
      drawBand(clients, kebabCase(clients.value()), kebabCase(clients.value()), null);
    }
    List<List<FaultSpan>> faults = faultRows();
    for (int i = 0; i < faults.size(); i++) {
      addLane(i == 0 ? ReportMsg.LANE_FAULTS : "");
      faults.get(i).forEach(this::drawFault);
    }
    return new Drawing(ReportMsg.TIMELINE, TOP + lanes.size() * LANE + 6, ticks(), lanes, LEGEND);
  }

  private List<Label> ticks() {
    long step =
        Arrays.stream(STEPS_MS)
            .filter(each -> endMicros / 1_000 / each <= MAX_TICKS)
            .findFirst()
            .orElse(STEPS_MS[STEPS_MS.length - 1]);
    List<Label> ticks = new ArrayList<>();
    for (long at = 0; at <= endMicros / 1_000; at += step) {
      ticks.add(new Label("time", x(at * 1_000), tickLabel(at, step)));
    }
    return ticks;
  }

  private static String tickLabel(long ms, long stepMs) {
    return stepMs < 1_000
        ? String.format(Locale.ROOT, "%d:%02d.%d", ms / 60_000, ms / 1_000 % 60, ms / 100 % 10)
        : String.format(Locale.ROOT, "%d:%02d", ms / 60_000, ms / 1_000 % 60);
  }

  private void drawNodeLane(NodeLanes node) {
    addLane(node.node());
    intervals(node.roles()).forEach(this::drawRole);
    for (Interval<NodeStatus> status : intervals(node.statuses())) {
      if (status.value() != NodeStatus.RUNNING && status.value() != NodeStatus.STARTING) {
        drawBand(status, "down", kebabCase(status.value()), null);
      }
    }
    for (Interval<IsolationSpan> cut : intervals(node.cuts())) {
      String style = cut.value() == IsolationSpan.FULLY ? "cut" : "partly";
      String title = formatter.get(ReportMsg.LEGEND_CUT);
      drawRectangle(cut.fromMicros(), cut.endMicros(endMicros), BAND, 4, style, title, null);
    }
  }

  private void drawRole(Interval<RoleBand> band) {
    RoleBand role = band.value();
    String style =
        switch (role.role()) {
          case LEADER -> "leader";
          case CANDIDATE -> "candidate";
          case FOLLOWER, PROMOTABLE, PASSIVE, INACTIVE -> "follower";
        };
    double x = x(band.fromMicros());
    boolean hasLabel = role.role() == Role.LEADER && x(band.endMicros(endMicros)) - x > 30;
    drawBand(
        band,
        role.stale() ? "stale" : style,
        formatter.format(Wording.of(role.role())) + " " + role.term(),
        hasLabel ? new Label("onDark", x + 4, "L " + role.term()) : null);
  }

  private void drawFault(FaultSpan fault) {
    long to = Objects.requireNonNullElse(fault.toMicros(), endMicros);
    String title =
        fault.id() + " " + formatter.format(FaultKindNames.noun(fault.kind(), fault.targets()));
    Label label = new Label("faultName", x(fault.fromMicros()) + 4, title);
    drawRectangle(fault.fromMicros(), to, 0, BAND, "fault", title, label);
  }

  /** Faults that do not overlap share a lane. */
  private List<List<FaultSpan>> faultRows() {
    List<List<FaultSpan>> rows = new ArrayList<>();
    for (FaultSpan fault : timeline.faultsWithin(0, Long.MAX_VALUE)) {
      List<FaultSpan> fits = null;
      for (List<FaultSpan> row : rows) {
        Long last = row.getLast().toMicros();
        if (fits == null && last != null && x(last) + 4 < x(fault.fromMicros())) {
          fits = row;
        }
      }
      if (fits != null) {
        fits.add(fault);
      } else if (rows.size() < MAX_FAULT_ROWS) {
        rows.add(new ArrayList<>(List.of(fault)));
      }
    }
    return rows;
  }

  private static <V> List<Interval<V>> intervals(Lane<V> lane) {
    return lane.within(0, Long.MAX_VALUE);
  }

  private void addLane(Object name) {
    lanes.add(new Row(name, TOP + lanes.size() * LANE + 12, new ArrayList<>()));
  }

  private void drawBand(Interval<?> interval, String style, String title, @Nullable Label label) {
    drawRectangle(
        interval.fromMicros(), interval.endMicros(endMicros), 0, BAND, style, title, label);
  }

  /** Draws into the last lane, this far below its top. */
  private void drawRectangle(
      long from,
      long to,
      int below,
      int height,
      String style,
      String title,
      @Nullable Label label) {
    int y = TOP + (lanes.size() - 1) * LANE + below;
    double width = Math.max(0.7, x(to) - x(from));
    String times = ReportFormatter.timestamp(from) + " – " + ReportFormatter.timestamp(to);
    lanes
        .getLast()
        .bands
        .add(new Band(style, x(from), y, width, height, title + " " + times, label));
  }

  private double x(long micros) {
    return LEFT + Math.clamp((double) micros / endMicros, 0, 1) * (WIDTH - LEFT - RIGHT);
  }
}
