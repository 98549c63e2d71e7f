package io.lifeboat.cluster.environment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The threads of a real environment, and whether they have something to do. Thread-safe. */
final class Workers {

  /** For each thread, whether it rests and has no reason yet to go on. */
  private final Map<Thread, BooleanSupplier> rests = new ConcurrentHashMap<>();

  private final AtomicLong wakings = new AtomicLong();

  /** A wait of a thread. */
  interface Wait<E extends Exception> {
    void run() throws E;
  }

  Thread start(String name, Runnable work) {
    Thread thread = Thread.ofPlatform().name(name).daemon().unstarted(() -> runToEnd(work));
    rests.put(thread, Workers::never);
    wakings.incrementAndGet();
    thread.start();
    return thread;
  }

  private void runToEnd(Runnable work) {
    try {
      work.run();
    } finally {
      rests.remove(Thread.currentThread());
    }
  }

  /**
   * Waits on this thread, which need not be a worker.
   *
   * @param hasNothingToDo whether the reason for the wait still holds
   */
  <E extends Exception> void rest(BooleanSupplier hasNothingToDo, Wait<E> wait) throws E {
    Thread thread = Thread.currentThread();
    rests.replace(thread, hasNothingToDo);
    try {
      wait.run();
    } finally {
      rests.replace(thread, Workers::never);
      wakings.incrementAndGet();
    }
  }

  private static boolean never() {
    return false;
  }

  /** The second look finds work that a thread handed over behind the first. */
  boolean areIdle() {
    long before = wakings.get();
    for (int look = 0; look < 2; look++) {
      if (!rests.values().stream().allMatch(BooleanSupplier::getAsBoolean)) {
        return false;
      }
    }
    return wakings.get() == before;
  }

  void unparkAll() {
    rests.keySet().forEach(LockSupport::unpark);
  }
}
