package io.lifeboat.cluster.storage.keyvalue;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine (Raft §2): a map of keys to versioned values. One thread applies
 * operations. Other threads may read single keys at the same time.
 *
 * <p>Each entry has a checksum, which is verified at every read, including the read before a write.
 * An entry that was once found changed is never returned again, because a later write may depend on
 * it.
 */
final class KeyValueState {
  /** What one step of a scrub verifies at most, in bytes: 1,000 usual entries. */
  static final int SCRUB_BUDGET = 128_000;

  private static final char NOT_ASCII = 0x80;

  private final NavigableMap<String, ChecksummedEntry> entries = new ConcurrentSkipListMap<>();
  private final StateDigest digest = new StateDigest();
  private final AtomicLong bytes = new AtomicLong();
  private final Set<String> changed = ConcurrentHashMap.newKeySet();
  private final Consumer<ChangedEntry> whenChanged;
  private final Map<Character, String> scrubCursors = new ConcurrentHashMap<>();

  KeyValueState() {
    this(change -> {});
  }

  /**
   * @param whenChanged called once for each changed key, on the thread that found it
   */
  KeyValueState(Consumer<ChangedEntry> whenChanged) {
    this.whenChanged = whenChanged;
  }

  /**
   * @throws ChangedInMemoryException when the entry was changed in memory
   */
  @Nullable Versioned get(String key) {
    ChecksummedEntry kept = entries.get(key);
    requireIntact(key, isIntact(key, kept));
    return kept == null ? null : kept.entry();
  }

  /**
   * Sets the value.
   *
   * @throws ChangedInMemoryException when the previous entry was changed in memory; the value is
   *     still set, as on the other replicas
   */
  Versioned put(String key, String value, long index) {
    ChecksummedEntry before = entries.get(key);
    boolean intact = isIntact(key, before);
    Versioned after = putNextRevision(key, before, value, index);
    requireIntact(key, intact);
    return after;
  }

  /**
   * Sets the value if the current one is {@code expected}; null expects no value.
   *
   * @throws ChangedInMemoryException when the previous entry was changed in memory, so that the
   *     result is not known
   */
  @Nullable Versioned compareAndSet(
      String key, @Nullable String expected, String value, long index) {
    ChecksummedEntry before = entries.get(key);
    boolean intact = isIntact(key, before);
    String present = before == null ? null : before.entry().value();
    Versioned after =
        Objects.equals(present, expected) ? putNextRevision(key, before, value, index) : null;
    requireIntact(key, intact);
    return after;
  }

  /**
   * @throws ChangedInMemoryException when the entry was changed in memory; it is still removed
   */
  @Nullable Versioned delete(String key) {
    ChecksummedEntry before = entries.get(key);
    boolean intact = isIntact(key, before);
    if (before != null) {
      entries.remove(key);
      subtract(key, before);
    }
    requireIntact(key, intact);
    return before == null ? null : before.entry();
  }

  void restore(String key, Versioned entry) {
    restore(key, ChecksummedEntry.of(key, entry));
  }

  void restore(String key, ChecksummedEntry entry) {
    set(key, entries.get(key), entry);
  }

  /**
   * Replays a restore of an earlier version, which added entries chunk by chunk. Adds none of them
   * if one of the keys exists with another value. Repeating the call has no effect.
   *
   * @param first whether the state must be empty
   */
  boolean restoreAll(List<KeyValueEntry> chunk, boolean first) {
    boolean allThere = true;
    for (KeyValueEntry each : chunk) {
      Versioned present = get(each.key());
      allThere &= each.entry().equals(present);
      if (present != null && !present.equals(each.entry())) {
        return false;
      }
    }
    if (first && !allThere && !entries.isEmpty()) {
      return false;
    }
    chunk.forEach(each -> restore(each.key(), each.entry()));
    return true;
  }

  /**
   * Reads every entry with a prefix.
   *
   * @return their number as the value and the revision, and their newest version
   * @throws ChangedInMemoryException at the first one that was changed in memory
   */
  Versioned scan(String prefix) {
    long count = 0;
    long newest = 0;
    for (Map.Entry<String, ChecksummedEntry> each : entries.tailMap(prefix, true).entrySet()) {
      if (!each.getKey().startsWith(prefix)) {
        break;
      }
      requireIntact(each.getKey(), isIntact(each.getKey(), each.getValue()));
      count++;
      newest = Math.max(newest, each.getValue().version());
    }
    return new Versioned(Long.toString(count), newest, count);
  }

  /**
   * Verifies the next entries. The keys are grouped by their first character, and each group gets
   * the same share of the budget, so that a large group does not delay the others.
   */
  void scrub() {
    List<Character> groups =
        Stream.iterate(entries.higherKey(""), Objects::nonNull, this::firstKeyOfNextGroup)
            .map(KeyValueState::groupOf)
            .toList();
    groups.forEach(group -> scrubGroup(group, SCRUB_BUDGET / groups.size()));
  }

  /** Each group costs a step at least one entry, so their number is limited. */
  private static char groupOf(String key) {
    return (char) Math.min(key.charAt(0), NOT_ASCII);
  }

  private @Nullable String firstKeyOfNextGroup(String key) {
    char group = groupOf(key);
    return group == NOT_ASCII ? null : entries.ceilingKey(String.valueOf((char) (group + 1)));
  }

  /** Continues in key order, and starts again after the group's last entry. */
  private void scrubGroup(char group, long budget) {
    long spent = 0;
    String from = scrubCursors.getOrDefault(group, String.valueOf(group));
    for (Map.Entry<String, ChecksummedEntry> each : entries.tailMap(from, true).entrySet()) {
      if (groupOf(each.getKey()) != group) {
        break;
      }
      if (spent > budget) {
        scrubCursors.put(group, each.getKey());
        return;
      }
      var _ = isIntact(each.getKey(), each.getValue());
      spent += each.getValue().cost(each.getKey());
    }
    scrubCursors.remove(group);
  }

  Stream<String> firstKeys(String prefix, String start) {
    // The key set of a part of the map would count its keys first.
    return Stream.iterate(
            entries.ceilingKey(start),
            key -> key != null && key.startsWith(prefix),
            entries::higherKey)
        .filter(Excerpt::isListed)
        .limit(Excerpt.KEYS_PER_PREFIX);
  }

  /** The entry in memory, without verifying its checksum. No client may get it. */
  @Nullable Versioned peek(String key) {
    ChecksummedEntry kept = entries.get(key);
    return kept == null ? null : kept.entry();
  }

  /** Changes a value in memory without updating checksum and digest. */
  void changeSilently(String key, Versioned entry) {
    entries.computeIfPresent(key, (k, kept) -> new ChecksummedEntry(entry, kept.checksum()));
  }

  MarkedState captureAtMark(long index) {
    return new MarkedState(index, digest.value(), bytes(), entries);
  }

  void correctDigest(long error) {
    digest.correct(error);
  }

  int size() {
    return entries.size();
  }

  /** What the entries count against the quota. */
  long bytes() {
    return bytes.get();
  }

  /** The number of keys that are not settings. */
  int clientKeys() {
    return size() - settings().size();
  }

  /** Adds the settings of another state with their checksums, so that damage stays detectable. */
  void adoptSettings(KeyValueState other) {
    other
        .settings()
        .forEach((key, kept) -> {
          restore(key, kept);
          if (other.changed.contains(key)) {
            changed.add(key);
          }
        });
  }

  private Map<String, ChecksummedEntry> settings() {
    return entries.subMap(
        KeyValueEntry.SETTINGS_PREFIX, KeyValueEntry.SETTINGS_PREFIX + Character.MAX_VALUE);
  }

  /**
   * Captures all entries cheaply. Any thread may verify and encode them later.
   *
   * @return throws {@link ChangedInMemoryException} at the first entry that was changed in memory,
   *     or when one was found before
   */
  Supplier<KeyValueCodec.Body> captureEntries() {
    List<Map.Entry<String, ChecksummedEntry>> captured = List.copyOf(entries.entrySet());
    return () -> {
      for (String key : changed) {
        throw new ChangedInMemoryException(key);
      }
      captured.forEach(
          each -> requireIntact(each.getKey(), isIntact(each.getKey(), each.getValue())));
      return out -> {
        out.writeInt(captured.size());
        for (Map.Entry<String, ChecksummedEntry> each : captured) {
          KeyValueCodec.string(out, each.getKey());
          out.writeInt(each.getValue().value().length);
          out.write(each.getValue().value());
          out.writeLong(each.getValue().version());
          out.writeLong(each.getValue().revision());
        }
      };
    };
  }

  /** Adds the entries that {@link #captureEntries} wrote. */
  void readEntries(DataInputStream in) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      String key = KeyValueCodec.readRequiredString(in);
      restore(
          key,
          new ChecksummedEntry(key, KeyValueCodec.readBytes(in), in.readLong(), in.readLong()));
    }
  }

  long digest() {
    return digest.value();
  }

  /** Any key, or null when there is none. */
  @Nullable String randomKey(Random random) {
    List<String> keys = List.copyOf(entries.keySet());
    return keys.isEmpty() ? null : keys.get(random.nextInt(keys.size()));
  }

  /** Whether a changed entry was found. */
  boolean hasChangedEntries() {
    return !changed.isEmpty();
  }

  /** Whether this entry is changed or was found to be. Nobody is notified. */
  boolean isChanged(String key) {
    ChecksummedEntry kept = entries.get(key);
    return (kept != null && !kept.isIntact(key)) || changed.contains(key);
  }

  private boolean isIntact(String key, @Nullable ChecksummedEntry kept) {
    if (!changed.isEmpty() && changed.contains(key)) {
      return false;
    }
    if (kept == null || kept.isIntact(key)) {
      return true;
    }
    if (changed.add(key)) {
      whenChanged.accept(ChangedEntry.of(key, kept));
    }
    return false;
  }

  private static void requireIntact(String key, boolean intact) {
    if (!intact) {
      throw new ChangedInMemoryException(key);
    }
  }

  private Versioned putNextRevision(
      String key, @Nullable ChecksummedEntry before, String value, long index) {
    Versioned after = new Versioned(value, index, before == null ? 1 : before.revision() + 1);
    set(key, before, ChecksummedEntry.of(key, after));
    return after;
  }

  private void set(String key, @Nullable ChecksummedEntry before, ChecksummedEntry after) {
    if (before != null) {
      subtract(key, before);
    }
    entries.put(key, after);
    digest.add(key, after);
    bytes.addAndGet(after.size(key));
  }

  private void subtract(String key, ChecksummedEntry entry) {
    digest.remove(key, entry);
    bytes.addAndGet(-entry.size(key));
  }
}
