package io.lifeboat.cluster.storage.keyvalue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the latest writes replaced, so that replicas can be shown at one index. Thread-safe. */
final class UndoLog {
  static final int CAPACITY = 4_096;

  private final Deque<Undo> writes = new ArrayDeque<>();
  private long oldestIndex;

  private record Undo(long index, String key, @Nullable Versioned before) {}

  /** Call this before the write changes the state. */
  synchronized void add(long index, String key, @Nullable Versioned before) {
    if (writes.size() == CAPACITY) {
      oldestIndex = writes.removeFirst().index;
    }
    if (key.length() <= Excerpt.MAX_KEY_CHARS) {
      writes.addLast(new Undo(index, key, before == null ? null : Excerpt.shorten(before)));
    }
  }

  /** The whole state was replaced at this index. */
  synchronized void restart(long index) {
    writes.clear();
    oldestIndex = index;
  }

  /** Takes the excerpt at the requested index, or at the oldest later one that is still known. */
  synchronized Excerpt excerpt(KeyValueState state, Excerpt.Query query) {
    long index = Math.max(query.index(), oldestIndex);
    Map<String, Versioned> values = new HashMap<>();
    for (String key : query.keys()) {
      Versioned held = state.peek(key);
      if (held != null) {
        values.put(key, Excerpt.shorten(held));
      }
    }
    for (Undo write : writes.reversed()) {
      if (write.index <= index) {
        break;
      }
      if (query.keys().contains(write.key)) {
        values.compute(write.key, (key, later) -> write.before);
      }
    }
    return new Excerpt(
        index,
        state.clientKeys(),
        values,
        query.prefixes().stream()
            .flatMap(prefix -> state.firstKeys(prefix, query.start(prefix)))
            .toList());
  }
}
