package io.lifeboat.cluster.engine.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues the operations that wait for a session. After an outage or under overload, the oldest
 * operations are so close to their deadlines that they would time out in flight. The newest are
 * therefore served first while the oldest has waited too long. Older operations are served later or
 * expire unsent. Urgent operations always go first.
 *
 * <p>Overflow policy: <em>refuse newest</em>. Not thread-safe.
 */
final class Backlog<T> {
  private final int capacity;
  private final long oldNanos;
  private final LongSupplier clock;
  private final Deque<Waiting<T>> waiting = new ArrayDeque<>();
  private final Deque<T> urgent = new ArrayDeque<>();

  private record Waiting<T>(T what, long sinceNanos) {}

  /**
   * @param oldNanos an operation that has waited longer counts as old
   * @param clock the time in nanoseconds
   */
  Backlog(int capacity, long oldNanos, LongSupplier clock) {
    this.capacity = capacity;
    this.oldNanos = oldNanos;
    this.clock = clock;
  }

  /** Adds an operation; false when the backlog is full. */
  boolean offer(T what) {
    if (waiting.size() >= capacity) {
      return false;
    }
    waiting.addLast(new Waiting<>(what, clock.getAsLong()));
    return true;
  }

  /** Adds an operation that goes before all others; false when too many urgent ones are queued. */
  boolean offerUrgent(T what) {
    return urgent.size() < capacity && urgent.offer(what);
  }

  /** Removes the next operation to send; null when there is none. */
  @Nullable T poll() {
    if (!urgent.isEmpty()) {
      return urgent.poll();
    }
    Waiting<T> oldest = waiting.peekFirst();
    if (oldest == null) {
      return null;
    }
    boolean old = clock.getAsLong() - oldest.sinceNanos > oldNanos;
    return (old ? waiting.removeLast() : waiting.removeFirst()).what;
  }

  /** Removes this operation. */
  void remove(T what) {
    if (urgent.remove(what)) {
      return;
    }
    for (Iterator<Waiting<T>> each = waiting.iterator(); each.hasNext(); ) {
      if (each.next().what.equals(what)) {
        each.remove();
        return;
      }
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty() && urgent.isEmpty();
  }

  /** Removes all operations: the urgent ones first, then the others, oldest first. */
  List<T> drain() {
    List<T> all = new ArrayList<>(urgent);
    urgent.clear();
    waiting.forEach(one -> all.add(one.what));
    waiting.clear();
    return all;
  }
}
