package io.lifeboat.cluster.engine.etcd;

import com.google.common.hash.Hashing;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what Lifeboat has written, to recognise what another client deletes or overwrites. Such
 * a change is either still in the store, or the answer to Lifeboat's next write has it as the
 * previous value. Unlike a watch, that also works after a compaction. Thread-safe.
 */
final class WrittenKeys {
  static final int MAX_KEYS = 5_000;
  static final int MAX_UNANSWERED = 128;
  private static final int MAX_LOAD_KEYS = 4_000;
  private static final int MAX_STATES = 8;
  private static final int MAX_REVISIONS = 10_000;
  private static final long ABSENT = 0;

  private final Map<String, Key> keys = new TreeMap<>();
  private final Set<String> deleted = new TreeSet<>();
  private final Set<String> overwritten = new TreeSet<>();

  /** Up to this revision, every change is Lifeboat's own or has been compared. */
  private long explainedRevision;

  private final NavigableSet<Long> laterOwnRevisions = new TreeSet<>();

  private boolean hasRestarted;

  private static final class Key {
    /** Its last state in the first history, until the second one has resumed. */
    Map.@Nullable Entry<Long, Long> beforeRestart;

    /** The hashes of its last values by revision, because answers arrive in any order. */
    final NavigableMap<Long, Long> states = new TreeMap<>();

    /** The hashes of writes that may take effect at any time. */
    final List<Long> unanswered = new ArrayList<>();

    /** With too many such writes, any value may be Lifeboat's. */
    boolean isUncertain;

    /** Whether a delete was among the writes that were too many. */
    boolean mayBeDeleted;

    void remember(long revision, long hash) {
      states.put(revision, hash);
      if (states.size() > MAX_STATES) {
        states.pollFirstEntry();
      }
    }
  }

  /** Call this before a write is sent. The value of a delete is null. */
  synchronized void onSending(String name, @Nullable String value) {
    if (keys.size() < (Fact.KeysDeleted.isLoadKey(name) ? MAX_LOAD_KEYS : MAX_KEYS)) {
      keys.computeIfAbsent(name, _ -> new Key());
    }
    Key key = keys.get(name);
    if (key == null) {
      return;
    }
    if (key.unanswered.size() < MAX_UNANSWERED) {
      key.unanswered.add(hash(value));
    } else {
      key.isUncertain = true;
      key.mayBeDeleted |= value == null;
    }
  }

  /** Call this if the write has certainly had no effect. */
  synchronized void onRefused(String name, @Nullable String value) {
    Key key = keys.get(name);
    if (key != null) {
      key.unanswered.remove(hash(value));
    }
  }

  synchronized void onWritten(
      String name, @Nullable String value, long revision, @Nullable Versioned previous) {
    if (value == null && previous == null) {
      onRefused(name, null); // it has deleted nothing, so the revision is not its own
      return;
    }
    compare(name, revision - 1, previous);
    Key key = keys.get(name);
    if (key != null) {
      Long hash = hash(value);
      key.unanswered.remove(hash);
      key.remember(revision, hash);
    }
    if (laterOwnRevisions.size() < MAX_REVISIONS) {
      laterOwnRevisions.add(revision);
    }
    markExplained(explainedRevision);
  }

  /** A value that differs without a later write is a member's damage, which the hashes show. */
  synchronized void compare(String name, long revision, @Nullable Versioned found) {
    Key key = keys.get(name);
    Map.Entry<Long, Long> known = key == null ? null : key.states.floorEntry(revision);
    if (key == null || known == null || (found != null && found.version() <= known.getKey())) {
      return;
    }
    long hash = found == null ? ABSENT : hash(found.value());
    boolean mayBeOwn =
        (found == null ? key.mayBeDeleted : key.isUncertain) || key.unanswered.contains(hash);
    if (hash != known.getValue() && known.getValue() != ABSENT && !mayBeOwn) {
      (found == null ? deleted : overwritten)
          .add(Fact.KeysDeleted.isLoadKey(name) ? Fact.KeysDeleted.LOAD_KEYS : name);
    }
    key.remember(found == null ? revision : found.version(), hash);
  }

  synchronized boolean knows(String name, long revision) {
    Key key = keys.get(name);
    return key != null && key.states.containsKey(revision);
  }

  /** Whether the key has had a value in this history. */
  synchronized boolean follows(String name) {
    Key key = keys.get(name);
    return key != null && !key.states.isEmpty();
  }

  synchronized List<String> names() {
    return List.copyOf(keys.keySet());
  }

  synchronized boolean isExplained(long revision) {
    return revision <= explainedRevision;
  }

  synchronized void markExplained(long revision) {
    explainedRevision = Math.max(explainedRevision, revision);
    laterOwnRevisions.headSet(explainedRevision, true).clear();
    while (laterOwnRevisions.remove(explainedRevision + 1)) {
      explainedRevision++;
    }
  }

  /** Call this when another history starts, which may lack values that no client removed. */
  synchronized void restart() {
    for (Key key : keys.values()) {
      // A later restart may return to a history with newer values.
      key.beforeRestart = hasRestarted ? null : key.states.lastEntry();
      key.states.clear();
    }
    hasRestarted = true;
    laterOwnRevisions.clear();
    explainedRevision = 0;
  }

  /** Takes the values that the new history starts with. Another client may have been faster. */
  synchronized void resume(Map<String, Versioned> found) {
    found.forEach((name, entry) -> {
      Key key = keys.get(name);
      if (key != null) {
        Map.Entry<Long, Long> last = key.beforeRestart;
        key.beforeRestart = null;
        if (last != null && last.getKey() < entry.version()) {
          key.remember(last.getKey(), last.getValue());
          compare(name, entry.version(), entry);
        }
        key.remember(entry.version(), hash(entry.value()));
      }
    });
  }

  /** What other clients have done since the last call. */
  synchronized List<Fact> drainChanges() {
    List<Fact> changes = new ArrayList<>();
    if (!deleted.isEmpty()) {
      changes.add(new Fact.KeysDeleted(List.copyOf(deleted)));
    }
    if (!overwritten.isEmpty()) {
      changes.add(new Fact.KeysOverwritten(List.copyOf(overwritten)));
    }
    deleted.clear();
    overwritten.clear();
    return changes;
  }

  /** {@link #ABSENT} only for null. */
  private static Long hash(@Nullable String value) {
    return value == null
        ? ABSENT
        : Hashing.murmur3_128().hashString(value, StandardCharsets.UTF_8).asLong() | 1;
  }
}
