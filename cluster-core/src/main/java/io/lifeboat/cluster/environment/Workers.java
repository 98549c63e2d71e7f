package io.lifeboat.cluster.environment;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The threads of a real environment, its clock, and other threads that wait on it. Thread-safe. */
final class Workers {
  final PausableClock clock;

  private final Map<Thread, Waiter> own = new ConcurrentHashMap<>();
  private final Set<Waiter> guests = ConcurrentHashMap.newKeySet();
  private final AtomicLong wakings = new AtomicLong();

  Workers(boolean clockWaitsForThem) {
    this.clock = new PausableClock(this::earliestDueNanos, clockWaitsForThem);
  }

  /**
   * Starts a thread.
   *
   * @param endWait ends a wait that unparking the thread does not end
   */
  Waiter start(String name, Consumer<Waiter> work, Runnable endWait) {
    Thread thread = Thread.ofPlatform().name(name).daemon().unstarted(() -> runToEnd(work));
    Waiter waiter = new Waiter(thread, clock, wakings, endWait);
    own.put(thread, waiter);
    wakings.incrementAndGet();
    thread.start();
    return waiter;
  }

  private void runToEnd(Consumer<Waiter> work) {
    try {
      work.accept(enter());
    } finally {
      own.remove(Thread.currentThread());
    }
  }

  /** The waiter of the calling thread. A thread of others must {@link #leave} afterwards. */
  Waiter enter() {
    Waiter waiter = own.get(Thread.currentThread());
    if (waiter == null) {
      waiter = new Waiter(Thread.currentThread(), clock, new AtomicLong(), () -> {});
      guests.add(waiter);
    }
    return waiter;
  }

  void leave(Waiter waiter) {
    guests.remove(waiter);
  }

  private long earliestDueNanos() {
    long earliest = Waiter.NEVER;
    for (Waiter waiter : own.values()) {
      earliest = Math.min(earliest, waiter.dueNanos());
    }
    return earliest;
  }

  /**
   * Whether all wait for a later time while this also holds. The second look finds work that a
   * thread handed over behind the first.
   */
  boolean areIdleWhile(BooleanSupplier condition) {
    long before = wakings.get();
    return areIdle() && condition.getAsBoolean() && areIdle() && wakings.get() == before;
  }

  private boolean areIdle() {
    long now = clock.nanoTime();
    return own.values().stream().allMatch(waiter -> waiter.isIdleAt(now));
  }

  /** Wakes the threads that are due at this time or before. */
  void wakeUpTo(long nanos) {
    Stream.concat(own.values().stream(), guests.stream())
        .filter(waiter -> waiter.dueNanos() <= nanos)
        .forEach(Waiter::wake);
  }
}
