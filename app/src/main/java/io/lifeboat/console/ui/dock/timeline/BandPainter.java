package io.lifeboat.console.ui.dock.timeline;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.IsolationSpan;
import io.lifeboat.console.application.state.timeline.Lane;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.NodeLanes;
import io.lifeboat.console.application.state.timeline.RoleBand;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.List;
import java.util.function.BiConsumer;
import javafx.scene.paint.Color;

/**
 * Paints the bands of lanes. A leader has a band in its hue and an L, a candidate a frame and a C,
 * a follower a single line and an F. Abnormal and transitional states have a colour, a pattern and
 * a word.
 */
final class BandPainter {
  private static final double SOFT = 0.20;

  private final Pen pen;
  private final TimeWindow window;
  private final long nowMicros;
  private final I18n i18n;

  BandPainter(Pen pen, TimeWindow window, long nowMicros, I18n i18n) {
    this.pen = pen;
    this.window = window;
    this.nowMicros = nowMicros;
    this.i18n = i18n;
  }

  /** The bounds of one band, slightly shorter than its row. */
  private record Box(double x0, double x1, double y, double height) {
    double middle() {
      return y + height / 2;
    }

    double bottom() {
      return y + height;
    }
  }

  void drawNode(NodeLanes lanes, double y, double height) {
    forEachBand(lanes.roles(), y, height, (box, band) -> drawRole(box, band.value()));
    forEachBand(lanes.statuses(), y, height, (box, band) -> drawStatus(box, band.value()));
    forEachBand(lanes.cuts(), y, height, (box, band) -> drawIsolation(box, band.value()));
  }

  private <V> void forEachBand(
      Lane<V> lane, double y, double height, BiConsumer<Box, Interval<V>> paint) {
    forEachBand(visibleIntervals(lane), y, height, paint);
  }

  private <V> List<Interval<V>> visibleIntervals(Lane<V> lane) {
    return lane.within((long) window.fromMicros(), (long) Math.ceil(window.toMicros()));
  }

  private <V> void forEachBand(
      List<Interval<V>> visible, double y, double height, BiConsumer<Box, Interval<V>> paint) {
    double drawnTo = Double.NEGATIVE_INFINITY;
    for (Interval<V> band : visible) {
      double x0 = pen.clampedX(band.fromMicros());
      double x1 = pen.clampedX(band.endMicros(nowMicros));
      // Draw only the first band in each pixel column.
      if (x1 >= drawnTo + 1) {
        paint.accept(new Box(x0, Math.max(x1, x0 + 1), y + 3, height - 6), band);
        drawnTo = Math.max(x1, x0 + 1);
      }
    }
  }

  private void drawRole(Box box, RoleBand band) {
    if (band.stale()) {
      drawStaleLeader(box, band);
      return;
    }
    switch (band.role()) {
      case LEADER -> drawLeader(box, band);
      case CANDIDATE -> drawCandidate(box, band);
      case FOLLOWER -> drawFollower(box, band, TimelineMsg.LETTER_FOLLOWER);
      case PROMOTABLE, PASSIVE -> drawFollower(box, band, TimelineMsg.LETTER_PASSIVE);
      case INACTIVE -> {
        // A node that is not taking part has no band.
      }
    }
  }

  private void drawLeader(Box box, RoleBand band) {
    Color line = pen.palette().leader();
    pen.fill(
        box.x0,
        box.x1,
        box.y,
        box.height,
        blendWithBackground(line, band.ready() ? SOFT : SOFT / 2));
    double[] dashes = band.ready() ? new double[0] : new double[] {4, 3};
    pen.drawHorizontalLine(box.x0, box.x1, snap(box.y), line, 1, dashes);
    pen.drawHorizontalLine(box.x0, box.x1, snap(box.bottom() - 1), line, 1.4, dashes);
    drawStartEdge(box, line);
    drawTermLabel(box, TimelineMsg.LETTER_LEADER, band);
  }

  private void drawStaleLeader(Box box, RoleBand band) {
    Color alarm = pen.palette().alarm();
    pen.fill(box.x0, box.x1, box.y, box.height, blendWithBackground(alarm, SOFT));
    pen.drawHorizontalLine(box.x0, box.x1, snap(box.y), alarm, 1.4, 6, 4);
    pen.drawHorizontalLine(box.x0, box.x1, snap(box.bottom() - 1), alarm, 1.6, 6, 4);
    drawStartEdge(box, alarm);
    drawTermLabel(box, TimelineMsg.LETTER_LEADER, band);
  }

  private void drawCandidate(Box box, RoleBand band) {
    Color notice = pen.palette().notice();
    pen.fill(box.x0, box.x1, box.y, box.height, blendWithBackground(notice, SOFT));
    pen.outline(box.x0, box.x1, box.y, box.height, notice, 1.5);
    drawTermLabel(box, TimelineMsg.LETTER_CANDIDATE, band);
  }

  private void drawFollower(Box box, RoleBand band, TimelineMsg letter) {
    Color muted = pen.palette().muted();
    double[] dashes = letter == TimelineMsg.LETTER_PASSIVE ? new double[] {2, 3} : new double[0];
    pen.drawHorizontalLine(box.x0, box.x1, snap(box.bottom() - 1), muted, 1, dashes);
    drawStartEdge(box, muted);
    pen.drawLabelWithBackground(
        box.x0,
        box.x1,
        box.middle() - 0.5,
        box.height - 4,
        pen.palette().plot(),
        muted,
        roleLabels(band, letter));
  }

  private void drawStartEdge(Box box, Color color) {
    if (box.x0 > pen.left() && box.x1 - box.x0 >= 2) {
      pen.drawVerticalLine(box.x0, box.y, box.bottom(), color, 1);
    }
  }

  private void drawTermLabel(Box box, TimelineMsg letter, RoleBand band) {
    pen.drawLabel(
        box.x0, box.x1, box.middle(), pen.palette().text(), true, roleLabels(band, letter));
  }

  /** The labels of a role, longest first. The first one that fits is drawn. */
  private String[] roleLabels(RoleBand band, TimelineMsg letter) {
    Text role = Wording.of(band.role()).capitalised();
    return new String[] {
      i18n.text(TimelineMsg.BAND_ROLE_LONG, role, band.term()),
      i18n.text(role),
      i18n.text(TimelineMsg.BAND_ROLE, Text.of(letter), band.term())
    };
  }

  private void drawStatus(Box box, NodeStatus status) {
    Color muted = pen.palette().muted();
    switch (status) {
      case KILLED -> drawTerminated(box, pen.palette().alarm(), FactsMsg.STATUS_KILLED);
      case STOPPED -> drawTerminated(box, muted, FactsMsg.STATUS_STOPPED);
      case QUARANTINED ->
          drawTerminated(box, pen.palette().alarm(), DetectionMsg.STATUS_QUARANTINED);
      case REMOVED -> drawTerminated(box, muted, FactsMsg.STATUS_REMOVED);
      case FROZEN -> {
        Color notice = pen.palette().notice();
        pen.fill(box.x0, box.x1, box.y, box.height, blendWithBackground(notice, SOFT));
        pen.fillStriped(box.x0, box.x1, box.y, box.height, notice);
        pen.outline(box.x0, box.x1, box.y, box.height, notice, 1.5);
        drawLabel(box, FactsMsg.STATUS_FROZEN);
      }
      case STARTING -> {
        pen.drawHorizontalLine(box.x0, box.x1, snap(box.bottom() - 1), muted, 1, 1, 3);
        pen.drawLabel(
            box.x0, box.x1, box.middle(), muted, false, i18n.text(FactsMsg.STATUS_STARTING));
      }
      case NEW, RUNNING -> {
        // The role's band is more informative.
      }
    }
  }

  private void drawTerminated(Box box, Color color, MessageKey word) {
    drawHatched(box, color, SOFT / 2);
    drawLabel(box, word);
  }

  private void drawHatched(Box box, Color color, double share) {
    pen.fill(box.x0, box.x1, box.y, box.height, blendWithBackground(color, share));
    pen.fillHatched(box.x0, box.x1, box.y, box.height, color);
    pen.outline(box.x0, box.x1, box.y, box.height, color, 1.2);
  }

  private void drawLabel(Box box, MessageKey word) {
    drawLabel(box, i18n.text(word), i18n.text(word).substring(0, 1));
  }

  private void drawLabel(Box box, String... texts) {
    Palette palette = pen.palette();
    pen.drawLabelWithBackground(
        box.x0, box.x1, box.middle(), box.height - 2, palette.plot(), palette.text(), texts);
  }

  private void drawIsolation(Box box, IsolationSpan cut) {
    Color alarm = pen.palette().alarm();
    pen.drawHorizontalLine(box.x0, box.x1, box.bottom() + 1.5, alarm, 2, 5, 4);
    if (cut == IsolationSpan.FULLY) {
      pen.drawHorizontalLine(box.x0, box.x1, box.y - 1.5, alarm, 2, 5, 4);
    }
  }

  void drawLeadership(Lane<LeadershipSpan> lane, double y, double height) {
    forEachBand(LeaderlessPeriods.merge(visibleIntervals(lane)), y, height, this::drawLeadership);
  }

  private void drawLeadership(Box box, Interval<LeadershipSpan> band) {
    LeadershipSpan value = band.value();
    NodeId leader = value.leader();
    if (leader == null) {
      drawHatched(box, pen.palette().alarm(), SOFT);
      String noLeader = i18n.text(TimelineMsg.BAND_NOBODY);
      drawLabel(box, noLeader + " " + formatDuration(band), noLeader);
      return;
    }
    Color color = pen.palette().leader();
    pen.fill(
        box.x0,
        box.x1,
        box.y,
        box.height,
        value.ready() ? color : blendWithBackground(color, SOFT / 2));
    pen.outline(box.x0, box.x1, box.y, box.height, color, 1);
    pen.drawLabel(
        box.x0,
        box.x1,
        box.middle(),
        value.ready() ? pen.palette().plot() : pen.palette().text(),
        true,
        i18n.text(TimelineMsg.BAND_LEADER_LONG, leader, value.term()),
        i18n.text(TimelineMsg.BAND_LEADER, leader, value.term()),
        leader.toString());
  }

  void drawClients(Lane<ClientAvailability> lane, double y, double height) {
    forEachBand(lane, y, height, this::drawClients);
  }

  private void drawClients(Box box, Interval<ClientAvailability> band) {
    Color muted = pen.palette().muted();
    switch (band.value()) {
      case SERVED ->
          pen.fill(
              box.x0, box.x1, box.middle() - 2, 4, blendWithBackground(pen.palette().line(), 0.55));
      case IDLE -> pen.drawHorizontalLine(box.x0, box.x1, snap(box.middle()), muted, 1, 1, 4);
      case PAUSED -> drawTerminated(box, muted, TimelineMsg.BAND_PAUSED);
      case REFUSED -> {
        drawHatched(box, pen.palette().notice(), SOFT);
        drawLabel(box, TimelineMsg.BAND_REFUSED);
      }
      case UNAVAILABLE -> {
        Color alarm = pen.palette().alarm();
        pen.fill(box.x0, box.x1, box.y, box.height, alarm);
        pen.outline(box.x0, box.x1, box.y, box.height, pen.palette().text(), 1);
        String text = i18n.text(TimelineMsg.BAND_OUTAGE);
        pen.drawLabel(
            box.x0,
            box.x1,
            box.middle(),
            pen.palette().plot(),
            true,
            text + " " + formatDuration(band),
            text,
            formatDuration(band));
      }
    }
  }

  private String formatDuration(Interval<?> band) {
    return DurationFormatter.of(band.endMicros(nowMicros) - band.fromMicros(), i18n);
  }

  void drawFault(FaultSpan fault, double y, double height) {
    Color notice = pen.palette().notice();
    Long to = fault.toMicros();
    double x0 = pen.clampedX(fault.fromMicros());
    double x1 = Math.max(x0 + 2, pen.clampedX(to == null ? nowMicros : to));
    Box box = new Box(x0, x1, y + 2, height - 4);
    pen.fill(x0, x1, box.y, box.height, blendWithBackground(notice, SOFT));
    pen.drawHorizontalLine(x0, x1, snap(box.bottom() - 1), notice, 1.5, 3, 3);
    boolean verified = false;
    for (int i = 0; i < fault.phases().size(); i++) {
      FaultSpan.PhaseChange change = fault.phases().get(i);
      verified |= change.phase() == FaultPhase.VERIFIED;
      boolean last = i + 1 == fault.phases().size();
      double from = pen.clampedX(change.atMicros());
      double until = last ? x1 : pen.clampedX(fault.phases().get(i + 1).atMicros());
      if (change.phase() == FaultPhase.VERIFIED && until > from) {
        pen.drawHorizontalLine(from, until, snap(box.bottom() - 1), notice, 3);
      }
    }
    if (fault.fromMicros() > window.fromMicros()) {
      pen.drawVerticalLine(x0, box.y, box.bottom(), notice, 2);
    }
    if (to != null && to < window.toMicros()) {
      pen.drawVerticalLine(x1 - 1, box.y, box.bottom(), notice, 1);
    }
    String mark = fault.phase() == FaultPhase.FAILED ? "! " : verified ? "✓ " : "";
    String name = i18n.text(FaultKindNames.noun(fault.kind(), fault.targets()));
    pen.drawLabel(
        x0,
        x1,
        box.middle() - 1,
        pen.palette().text(),
        true,
        mark + i18n.text(TimelineMsg.BAND_FAULT, fault.id(), name),
        mark + name,
        mark + fault.id(),
        fault.id());
  }

  /**
   * Blends a colour into the lane background. The result is opaque, to hide the grid behind text.
   */
  private Color blendWithBackground(Color color, double share) {
    return pen.palette().plot().interpolate(color, share);
  }
}
