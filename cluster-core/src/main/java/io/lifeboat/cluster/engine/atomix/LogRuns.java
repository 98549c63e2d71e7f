package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.model.TermRun;
import java.util.ArrayList;
import java.util.List;

/**
 * The terms of all entries of a log, as runs of equal terms. There are few runs, however many
 * entries there are, because terms never decrease along a log (Raft §5.3). It is updated entry by
 * entry. Not thread-safe.
 */
final class LogRuns {
  private final int limit;
  private final List<TermRun> runs = new ArrayList<>();
  private long first = 1;
  private long last;

  /**
   * @param limit how many runs are kept; the oldest are dropped
   */
  LogRuns(int limit) {
    this.limit = limit;
  }

  /** Starts with an empty log at this index. */
  void restart(long firstIndex) {
    first = firstIndex;
    last = firstIndex - 1;
    runs.clear();
  }

  /**
   * Adds the next entry.
   *
   * @return whether a new run starts with it
   */
  boolean append(long index, long term) {
    if (index != last + 1) {
      throw new IllegalArgumentException("entry " + index + " cannot follow " + last);
    }
    last = index;
    if (!runs.isEmpty() && runs.getLast().term() == term) {
      return false;
    }
    runs.add(new TermRun(index, term));
    if (runs.size() > limit) {
      runs.removeFirst();
    }
    return true;
  }

  /** Removes the entries after this one. */
  void truncateAfter(long lastKept) {
    last = Math.max(first - 1, Math.min(last, lastKept));
    while (!runs.isEmpty() && runs.getLast().fromIndex() > last) {
      runs.removeLast();
    }
  }

  /** Removes the entries before this one. */
  void truncateBefore(long firstIndex) {
    if (firstIndex > last) {
      restart(firstIndex);
      return;
    }
    first = firstIndex;
    while (runs.size() > 1 && runs.get(1).fromIndex() <= first) {
      runs.removeFirst();
    }
    if (!runs.isEmpty() && runs.getFirst().fromIndex() < first) {
      runs.set(0, new TermRun(first, runs.getFirst().term()));
    }
  }

  /** The term of an entry; 0 when there is none, or when its run was dropped. */
  long termAt(long index) {
    if (index > last) {
      return 0;
    }
    for (int i = runs.size() - 1; i >= 0; i--) {
      if (runs.get(i).fromIndex() <= index) {
        return runs.get(i).term();
      }
    }
    return 0;
  }

  long firstIndex() {
    return first;
  }

  /** The last index; one less than the first index when the log is empty. */
  long lastIndex() {
    return last;
  }

  List<TermRun> runs() {
    return List.copyOf(runs);
  }
}
