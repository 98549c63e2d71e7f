package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.IsolationSpan;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.NodeLanes;
import io.lifeboat.console.application.state.timeline.RoleBand;
import io.lifeboat.console.application.state.timeline.TimelineState;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Row;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.control.FaultFormatter;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import java.util.ArrayList;
import java.util.List;

/** Describes a lane's state at one moment, with its duration. */
final class MomentDescriber {
  private static final KeysByName<ClientAvailability> AVAILABILITIES =
      KeysByName.of(ClientAvailability.class, TimelineMsg.class, "moment-*");

  private final TimelineState timeline;
  private final long nowMicros;
  private final boolean hidden;
  private final I18n i18n;

  /**
   * Creates the descriptions for this timeline.
   *
   * @param state the state that the timeline belongs to
   */
  MomentDescriber(TimelineState timeline, ConsoleState state, I18n i18n) {
    this.timeline = timeline;
    this.nowMicros = state.nowMicros();
    this.hidden = state.ledger().hidden();
    this.i18n = i18n;
  }

  /** Describes this row at the given moment. */
  List<String> describe(Row row, long micros) {
    if (micros > nowMicros) {
      return List.of(i18n.text(TimelineMsg.MOMENT_NOT_YET));
    }
    NodeId node = row.node();
    return switch (row.kind()) {
      case FAULTS -> describeFaults(micros);
      case LEADERSHIP -> List.of(describeLeadership(micros));
      case CLIENTS -> List.of(describeClients(micros));
      case NODE ->
          node == null
              ? List.of()
              : timeline.lanes(node).map(lanes -> describeNode(lanes, micros)).orElse(List.of());
    };
  }

  private List<String> describeNode(NodeLanes lanes, long micros) {
    List<String> said = new ArrayList<>();
    Interval<NodeStatus> status = lanes.statuses().at(micros);
    Interval<RoleBand> role = lanes.roles().at(micros);
    if (status != null && (role == null || status.value() != NodeStatus.RUNNING)) {
      Text what =
          Text.of(TimelineMsg.MOMENT_STATUS, lanes.node(), NodeFormatter.status(status.value()));
      said.add(withDuration(what, status));
    }
    if (role != null) {
      said.add(withDuration(describeRole(lanes.node(), role.value()), role));
    } else if (status == null) {
      said.add(i18n.text(TimelineMsg.MOMENT_NO_ROLE, lanes.node()));
    }
    Interval<Boolean> damage = lanes.damage().at(micros);
    if (damage != null) {
      said.add(withDuration(Text.of(TimelineMsg.MOMENT_DAMAGED), damage));
    }
    Interval<IsolationSpan> cut = lanes.cuts().at(micros);
    if (cut != null) {
      Text what =
          Text.of(
              cut.value() == IsolationSpan.FULLY
                  ? TimelineMsg.MOMENT_CUT
                  : TimelineMsg.MOMENT_PARTLY_CUT);
      said.add(withDuration(what, cut));
    }
    return said;
  }

  private static Text describeRole(NodeId node, RoleBand band) {
    if (band.stale()) {
      return Text.of(TimelineMsg.MOMENT_STALE, node, band.term());
    }
    return switch (band.role()) {
      case LEADER ->
          Text.of(
              band.ready() ? TimelineMsg.MOMENT_LEADER : TimelineMsg.MOMENT_LEADER_NOT_READY,
              node,
              band.term());
      case CANDIDATE, FOLLOWER, PROMOTABLE, PASSIVE ->
          Text.of(TimelineMsg.MOMENT_ROLE, node, Wording.of(band.role()), band.term());
      case INACTIVE -> Text.of(TimelineMsg.MOMENT_NO_ROLE, node);
    };
  }

  private String describeLeadership(long micros) {
    Interval<LeadershipSpan> interval =
        LeaderlessPeriods.merge(timeline.leadership().within(0, nowMicros)).stream()
            .filter(i -> i.fromMicros() <= micros && i.endMicros(nowMicros) >= micros)
            .reduce((earlier, later) -> later)
            .orElse(null);
    if (interval == null) {
      return i18n.text(TimelineMsg.MOMENT_LEADER_UNKNOWN);
    }
    LeadershipSpan value = interval.value();
    NodeId leader = value.leader();
    if (leader == null) {
      return withDuration(Text.of(TimelineMsg.MOMENT_NOBODY, value.term()), interval);
    }
    return withDuration(
        Text.of(
            value.ready() ? TimelineMsg.MOMENT_LEADS : TimelineMsg.MOMENT_ELECTED,
            leader,
            value.term()),
        interval);
  }

  private String describeClients(long micros) {
    Interval<ClientAvailability> interval = timeline.clients().at(micros);
    if (interval == null) {
      return i18n.text(TimelineMsg.MOMENT_CLIENTS_UNKNOWN);
    }
    return withDuration(AVAILABILITIES.text(interval.value()), interval);
  }

  private List<String> describeFaults(long micros) {
    List<String> said = new ArrayList<>();
    for (FaultSpan fault : timeline.faultsWithin(micros, micros)) {
      said.add(FaultFormatter.describeAt(fault, micros, nowMicros, i18n));
    }
    return said.isEmpty()
        ? List.of(
            i18n.text(hidden ? TimelineMsg.MOMENT_FAULTS_UNKNOWN : TimelineMsg.MOMENT_NO_FAULT))
        : said;
  }

  private String withDuration(Text what, Interval<?> interval) {
    long length = interval.endMicros(nowMicros) - interval.fromMicros();
    return interval.isOpen()
        ? DurationFormatter.appendElapsed(what, length, i18n)
        : DurationFormatter.appendDuration(what, length, i18n);
  }
}
