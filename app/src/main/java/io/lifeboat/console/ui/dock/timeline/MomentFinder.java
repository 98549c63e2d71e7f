package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.TimelineState;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Row;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Finds the description and the event at a point in a lane. */
final class MomentFinder {
  private static final double NEAR_PX = 6;
  private static final int MAX_LINES = 5;

  private final ConsoleState state;
  private final TimelineState timeline;
  private final I18n i18n;
  private final double nearMicros;

  /**
   * Creates a finder for this state.
   *
   * @param microsPerPx the pointer's time resolution
   */
  MomentFinder(ConsoleState state, I18n i18n, double microsPerPx) {
    this.state = state;
    this.timeline = state.timeline();
    this.i18n = i18n;
    this.nearMicros = NEAR_PX * microsPerPx;
  }

  /** Describes the lane's state and nearby events, and whether a click shows more. */
  List<String> describe(Row row, long micros) {
    List<String> lines =
        new ArrayList<>(new MomentDescriber(timeline, state, i18n).describe(row, micros));
    List<ClusterEvent> near = nearbyEvents(row, micros);
    near.stream()
        .limit(MAX_LINES)
        .sorted(Comparator.comparingLong(ClusterEvent::sequence))
        .forEach(event -> lines.add("· " + i18n.text(event.title())));
    if (near.size() > MAX_LINES) {
      lines.add("· " + i18n.text(TimelineMsg.MOMENT_MORE, near.size() - MAX_LINES));
    }
    if (findEventSequence(row, micros).isPresent()) {
      lines.add(i18n.text(TimelineMsg.MOMENT_CLICK));
    }
    return lines;
  }

  /** The event nearest to the moment, or else the one that started the band there. */
  OptionalLong findEventSequence(Row row, long micros) {
    if (micros > state.nowMicros()) {
      return OptionalLong.empty();
    }
    List<ClusterEvent> near = nearbyEvents(row, micros);
    if (!near.isEmpty()) {
      return OptionalLong.of(near.getFirst().sequence());
    }
    OptionalLong band = startingEventSequence(row, micros);
    return band.isPresent() && isInEventLog(band.getAsLong()) ? band : OptionalLong.empty();
  }

  private boolean isInEventLog(long sequence) {
    return state.events().stream().anyMatch(o -> o.sequence() == sequence);
  }

  /** The events near the moment, nearest first. */
  private List<ClusterEvent> nearbyEvents(Row row, long micros) {
    return state.events().stream()
        .filter(o -> Math.abs(o.atMicros() - micros) <= nearMicros && belongsToRow(o, row))
        .sorted(Comparator.comparingLong(o -> Math.abs(o.atMicros() - micros)))
        .toList();
  }

  private static boolean belongsToRow(ClusterEvent event, Row row) {
    NodeId node = row.node();
    return switch (row.kind()) {
      case NODE -> node != null && event.nodes().contains(node);
      case FAULTS -> event.category() == Category.FAULT || event.category() == Category.COMMAND;
      case LEADERSHIP -> event.category() == Category.ELECTION;
      case CLIENTS -> event.category() == Category.CLIENT;
    };
  }

  private OptionalLong startingEventSequence(Row row, long micros) {
    NodeId node = row.node();
    return switch (row.kind()) {
      case LEADERSHIP -> startingEventSequence(timeline.leadership().at(micros));
      case CLIENTS -> startingEventSequence(timeline.clients().at(micros));
      case FAULTS -> {
        List<FaultSpan> faults = timeline.faultsWithin(micros, micros);
        yield faults.isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(faults.getLast().phases().getFirst().sequence());
      }
      case NODE ->
          node == null
              ? OptionalLong.empty()
              : timeline
                  .lanes(node)
                  .map(lanes ->
                      lanes.roles().at(micros) == null
                          ? startingEventSequence(lanes.statuses().at(micros))
                          : startingEventSequence(lanes.roles().at(micros)))
                  .orElse(OptionalLong.empty());
    };
  }

  private static OptionalLong startingEventSequence(
      @org.jspecify.annotations.Nullable Interval<?> interval) {
    return interval == null ? OptionalLong.empty() : OptionalLong.of(interval.beganBy());
  }
}
