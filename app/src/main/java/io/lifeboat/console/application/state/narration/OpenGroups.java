package io.lifeboat.console.application.state.narration;

import io.lifeboat.console.application.state.narration.NarrationHistory.GroupPosition;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The groups that may still grow, by key. Immutable. Adding a group copies only a few entries,
 * because hundreds are open during failed elections.
 */
final class OpenGroups {
  /** A limit far above what is useful to a reader. */
  private static final int MAX_GROUPS = 256;

  private static final int BUCKETS = 64;
  private static final GroupPosition[] EMPTY = {};

  static final OpenGroups NONE = new OpenGroups(emptyBuckets(), 0);

  private final GroupPosition[][] buckets;
  private final int size;

  private OpenGroups(GroupPosition[][] buckets, int size) {
    this.buckets = buckets;
    this.size = size;
  }

  private static GroupPosition[][] emptyBuckets() {
    GroupPosition[][] buckets = new GroupPosition[BUCKETS][];
    Arrays.fill(buckets, EMPTY);
    return buckets;
  }

  @Nullable GroupPosition get(FactGroup.Key key) {
    for (GroupPosition place : buckets[bucket(key)]) {
      if (place.group().key().equals(key)) {
        return place;
      }
    }
    return null;
  }

  /** Adds a group at its position, and removes groups that can no longer grow. */
  OpenGroups with(GroupPosition place) {
    FactGroup.Key key = place.group().key();
    int bucket = bucket(key);
    long now = place.group().lastMicros();
    GroupPosition[] before = buckets[bucket];
    GroupPosition[] after = copyOpenGroups(before, now, key, 1);
    after[after.length - 1] = place;
    // The first compiler tier makes clone a call into the virtual machine.
    GroupPosition[][] next = new GroupPosition[BUCKETS][];
    System.arraycopy(buckets, 0, next, 0, BUCKETS);
    next[bucket] = after;
    int count = size - before.length + after.length;
    return count > MAX_GROUPS ? removeExpired(next, now, place) : new OpenGroups(next, count);
  }

  private static OpenGroups removeExpired(GroupPosition[][] buckets, long now, GroupPosition last) {
    int count = 0;
    for (int i = 0; i < BUCKETS; i++) {
      buckets[i] = copyOpenGroups(buckets[i], now, null, 0);
      count += buckets[i].length;
    }
    return count > MAX_GROUPS ? NONE.with(last) : new OpenGroups(buckets, count);
  }

  /** The open groups, in an array with room for more. */
  private static GroupPosition[] copyOpenGroups(
      GroupPosition[] places, long now, FactGroup.@Nullable Key without, int room) {
    GroupPosition[] open = new GroupPosition[places.length + room];
    int count = 0;
    for (GroupPosition place : places) {
      if (place.group().isOpenAt(now) && !Objects.equals(place.group().key(), without)) {
        open[count++] = place;
      }
    }
    return count == places.length ? open : Arrays.copyOf(open, count + room);
  }

  private static int bucket(FactGroup.Key key) {
    int hash = key.hashCode();
    return (hash ^ hash >>> 16) & (BUCKETS - 1);
  }
}
