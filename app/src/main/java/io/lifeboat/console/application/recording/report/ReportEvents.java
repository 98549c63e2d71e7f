package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.console.application.state.ClusterEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the events of a report from the bounded event log. Of too many, it keeps the first and
 * the last ones, so that a report always shows how the run ended.
 */
final class ReportEvents {
  /** An event may still change for some seconds. Older ones are final. */
  private static final int MAY_GROW = 128;

  private final int halfCapacity;

  /** The first half, then a ring with the latest events. */
  private final List<ClusterEvent> kept = new ArrayList<>();

  private long count;

  ReportEvents(int most) {
    this.halfCapacity = most / 2;
  }

  /** Takes the new and the changed events of this log. */
  void update(Chronicle<ClusterEvent> log) {
    long from = Math.min(count, log.droppedCount() + log.size() - MAY_GROW);
    for (int i = Math.clamp(from - log.droppedCount(), 0, log.size()); i < log.size(); i++) {
      int slot = slot(log.droppedCount() + i);
      if (slot < kept.size()) {
        kept.set(slot, log.get(i));
      } else {
        kept.add(log.get(i));
      }
    }
    count = log.droppedCount() + log.size();
  }

  private int slot(long position) {
    return (int) (position < halfCapacity ? position : halfCapacity + position % halfCapacity);
  }

  /** The kept events, oldest first. */
  List<ClusterEvent> events() {
    List<ClusterEvent> events = new ArrayList<>(kept.size());
    for (int i = 0; i < kept.size(); i++) {
      events.add(kept.get(slot(i < halfCapacity ? i : i + omittedCount())));
    }
    return events;
  }

  /** How many events are missing between the two halves. */
  long omittedCount() {
    return count - kept.size();
  }
}
