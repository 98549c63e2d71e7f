package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.console.application.state.narration.NarrationHistory.ReportedEvent;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The latest reported events. Immutable and bounded. Each event refers to the previous one of its
 * kind, so a search by kind visits no others. Positions count from the start of the run.
 */
final class EventLog {
  static final int CAPACITY = 512;

  static final EventLog NONE =
      new EventLog(Chronicle.ofCapacity(CAPACITY), new Class<?>[0], new long[0]);

  private static final long NO_POSITION = -1;

  private final Chronicle<ReportedEvent> all;

  /** The kinds of facts so far, and the position of the latest event of each. */
  private final Class<?>[] kinds;

  private final long[] latest;

  private EventLog(Chronicle<ReportedEvent> all, Class<?>[] kinds, long[] latest) {
    this.all = all;
    this.kinds = kinds;
    this.latest = latest;
  }

  /** The position of the oldest event that is still kept. */
  long firstPosition() {
    return all.droppedCount();
  }

  /** The position of the next event. */
  long endPosition() {
    return all.droppedCount() + all.size();
  }

  EventLog plus(FactRecord record, Text title, Set<Link> links) {
    Class<?> kind = record.fact().getClass();
    int slot = slotOf(kind);
    Class<?>[] nextKinds = kinds;
    if (slot == kinds.length) {
      nextKinds = Arrays.copyOf(kinds, slot + 1);
      nextKinds[slot] = kind;
    }
    long[] nextLatest = Arrays.copyOf(latest, nextKinds.length);
    nextLatest[slot] = endPosition();
    ReportedEvent reported = new ReportedEvent(record, title, links, endPosition(), latestIn(slot));
    return new EventLog(all.plus(reported), nextKinds, nextLatest);
  }

  /** Gives an event another title and other links, because its group has grown. */
  EventLog with(long position, Text title, Set<Link> links) {
    ReportedEvent before = get(position);
    ReportedEvent grown =
        new ReportedEvent(before.record(), title, links, position, before.previous());
    return new EventLog(
        all.with(Math.toIntExact(position - firstPosition()), grown), kinds, latest);
  }

  /** The latest matching events from this position on, newest first, up to a limit. */
  List<ReportedEvent> last(int most, long from, Predicate<ReportedEvent> fits) {
    return all.last(most, from, fits);
  }

  /** The latest matching events of this kind, newest first, up to a limit. */
  List<ReportedEvent> last(int most, Class<? extends Fact> kind, Predicate<ReportedEvent> fits) {
    List<ReportedEvent> found = new ArrayList<>();
    long at = latestIn(slotOf(kind));
    while (at >= firstPosition() && found.size() < most) {
      ReportedEvent each = get(at);
      if (fits.test(each)) {
        found.add(each);
      }
      at = each.previous();
    }
    return found;
  }

  private ReportedEvent get(long position) {
    return all.get((int) (position - all.droppedCount()));
  }

  private long latestIn(int slot) {
    return slot < latest.length ? latest[slot] : NO_POSITION;
  }

  /** The slot of this kind; the next free one if the kind is new. */
  private int slotOf(Class<?> kind) {
    int slot = 0;
    while (slot < kinds.length && kinds[slot] != kind) {
      slot++;
    }
    return slot;
  }
}
