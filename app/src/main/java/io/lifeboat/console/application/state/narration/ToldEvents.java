package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.console.application.state.narration.NarrationHistory.Told;
import io.lifeboat.console.application.state.timeline.Chronicle;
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
final class ToldEvents {
  static final int CAPACITY = 512;

  static final ToldEvents NONE =
      new ToldEvents(Chronicle.ofCapacity(CAPACITY), new Class<?>[0], new long[0]);

  private static final long NO_POSITION = -1;

  private final Chronicle<Told> all;

  /** The kinds of facts so far, and the position of the latest event of each. */
  private final Class<?>[] kinds;

  private final long[] latest;

  private ToldEvents(Chronicle<Told> all, Class<?>[] kinds, long[] latest) {
    this.all = all;
    this.kinds = kinds;
    this.latest = latest;
  }

  /** The position of the oldest event that is still kept. */
  long first() {
    return all.dropped();
  }

  /** The position of the next event. */
  long end() {
    return all.dropped() + all.size();
  }

  ToldEvents plus(FactRecord record, Text title, Set<Link> links) {
    Class<?> kind = record.fact().getClass();
    int slot = slotOf(kind);
    Class<?>[] nextKinds = kinds;
    if (slot == kinds.length) {
      nextKinds = Arrays.copyOf(kinds, slot + 1);
      nextKinds[slot] = kind;
    }
    long[] nextLatest = Arrays.copyOf(latest, nextKinds.length);
    nextLatest[slot] = end();
    Told told = new Told(record, title, links, end(), latestIn(slot));
    return new ToldEvents(all.plus(told), nextKinds, nextLatest);
  }

  /** Gives an event another title and other links, because its group has grown. */
  ToldEvents with(long position, Text title, Set<Link> links) {
    Told before = get(position);
    Told grown = new Told(before.record(), title, links, position, before.previous());
    return new ToldEvents(all.with(Math.toIntExact(position - first()), grown), kinds, latest);
  }

  /** The latest matching events from this position on, newest first, up to a limit. */
  List<Told> last(int most, long from, Predicate<Told> fits) {
    return all.last(most, from, fits);
  }

  /** The latest matching events of this kind, newest first, up to a limit. */
  List<Told> last(int most, Class<? extends Fact> kind, Predicate<Told> fits) {
    List<Told> found = new ArrayList<>();
    long at = latestIn(slotOf(kind));
    while (at >= first() && found.size() < most) {
      Told each = get(at);
      if (fits.test(each)) {
        found.add(each);
      }
      at = each.previous();
    }
    return found;
  }

  private Told get(long position) {
    return all.get((int) (position - all.dropped()));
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
