package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.model.RequestPriority;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A bounded priority queue: the most important requests first, and within a priority the oldest
 * first. When it is full, a more important request replaces the newest of the least important ones,
 * so overload affects batch requests first and critical ones last. Critical requests may also use a
 * reserve. Not thread-safe.
 *
 * @param <T> the type of a request
 */
final class RequestQueue<T> {
  private static final RequestPriority[] BY_IMPORTANCE = RequestPriority.values();

  private final Map<RequestPriority, Deque<Waiting<T>>> waiting =
      new EnumMap<>(RequestPriority.class);
  private final int capacity;
  private final int reserve;
  private int size;

  /**
   * @param capacity how many requests of all priorities fit together
   * @param reserve how many more requests fit while all of them are critical
   */
  public RequestQueue(int capacity, int reserve) {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be at least 1, not " + capacity);
    }
    this.capacity = capacity;
    this.reserve = reserve;
    for (RequestPriority each : BY_IMPORTANCE) {
      waiting.put(each, new ArrayDeque<>());
    }
  }

  private record Waiting<T>(T request, long deadlineNanos) {}

  /**
   * Adds a request, if necessary in place of a less important one.
   *
   * @param deadlineNanos its time limit, on the clock of {@link System#nanoTime}
   * @return the request that did not fit: a queued one, this one, or null
   */
  public @Nullable T offer(RequestPriority priority, T request, long deadlineNanos) {
    T without = null;
    if (size >= capacity) {
      without = evictFor(priority);
      boolean reserved = priority == RequestPriority.CRITICAL && size < capacity + reserve;
      if (without == null && !reserved) {
        return request;
      }
    }
    queueFor(priority).addLast(new Waiting<>(request, deadlineNanos));
    size++;
    return without;
  }

  private @Nullable T evictFor(RequestPriority priority) {
    for (int i = BY_IMPORTANCE.length - 1; i > priority.ordinal(); i--) {
      Waiting<T> newest = queueFor(BY_IMPORTANCE[i]).pollLast();
      if (newest != null) {
        size--;
        return newest.request;
      }
    }
    return null;
  }

  /** Removes the next request, or returns null when the queue is empty. */
  public @Nullable T poll() {
    for (RequestPriority each : BY_IMPORTANCE) {
      Waiting<T> next = queueFor(each).pollFirst();
      if (next != null) {
        size--;
        return next.request;
      }
    }
    return null;
  }

  /** Removes all requests that reached their time limit, the most important first. */
  public List<T> removeExpired(long nowNanos) {
    return removeMatchingEntries(one -> one.deadlineNanos - nowNanos <= 0);
  }

  /** Removes all requests that meet this condition, the most important first. */
  public List<T> removeMatching(Predicate<T> which) {
    return removeMatchingEntries(one -> which.test(one.request));
  }

  private List<T> removeMatchingEntries(Predicate<Waiting<T>> which) {
    List<T> out = new ArrayList<>();
    for (RequestPriority each : BY_IMPORTANCE) {
      queueFor(each)
          .removeIf(one -> {
            boolean is = which.test(one);
            if (is) {
              out.add(one.request);
            }
            return is;
          });
    }
    size -= out.size();
    return out;
  }

  /** The number of queued requests of this priority. */
  public int depth(RequestPriority priority) {
    return queueFor(priority).size();
  }

  /** The number of all queued requests. */
  public int size() {
    return size;
  }

  private Deque<Waiting<T>> queueFor(RequestPriority priority) {
    return Objects.requireNonNull(waiting.get(priority));
  }
}
