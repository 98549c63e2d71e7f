package io.lifeboat.cluster.environment;

import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One queue of events in the order of simulated time, of which one runs at a time.
 *
 * <p>One thread has the turn and runs event after event. When an event waits, as for a slow disk,
 * its thread keeps the stack and a second thread takes the turn, until the event that ends the wait
 * hands it back. So an event must hold no lock while it waits. Events run only while a caller from
 * outside waits, so that this caller sees a cluster that stands still.
 */
final class EventLoop {
  private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

  private final Environment environment;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("simulation").daemon().factory());
  private final Queue<Event> events = new PriorityQueue<>();
  private final Map<Thread, Wait> waitsInside = new HashMap<>();
  private volatile long nowNanos;
  private long lastNumber;
  private int waitsOutside;
  private boolean isTurnTaken;
  private boolean isClosed;

  private record Event(long atNanos, long number, Action action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private interface Action {
    /** Returns whether the thread still has the turn. */
    boolean run();
  }

  EventLoop(Environment environment) {
    this.environment = environment;
  }

  long nowNanos() {
    return nowNanos;
  }

  void post(long atNanos, Runnable task) {
    add(
        atNanos,
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error e) {
            LOG.error("A task of the simulation failed", e);
          }
          return true;
        });
  }

  private synchronized void add(long atNanos, Action action) {
    events.add(new Event(Math.max(atNanos, nowNanos), ++lastNumber, action));
    if (waitsOutside > 0 && !isTurnTaken) {
      passTurn();
    }
  }

  private void passTurn() {
    isTurnTaken = true;
    threads.execute(() -> ScopedValue.where(Environment.CURRENT, environment).run(this::runEvents));
  }

  private void runEvents() {
    Event next = takeNext();
    while (next != null && next.action.run()) {
      Thread.interrupted(); // an interrupt is meant for one event
      next = takeNext();
    }
  }

  private synchronized @Nullable Event takeNext() {
    Event next = waitsOutside == 0 ? null : events.poll();
    if (next == null) {
      isTurnTaken = false;
    } else {
      nowNanos = next.atNanos;
    }
    return next;
  }

  /** Lets time pass until the stage has completed, or for this long. */
  void await(CompletionStage<?> stage, long limitNanos) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Wait wait = new Wait(environment.equals(Environment.current()));
    stage.whenComplete((_, _) -> add(nowNanos, wait));
    synchronized (this) {
      if (isClosed && limitNanos < Environment.FOREVER.toNanos()) {
        return;
      }
      if (isClosed) {
        throw new IllegalStateException("the simulation has ended");
      }
      if (limitNanos < Environment.FOREVER.toNanos()) {
        add(nowNanos + limitNanos, wait);
      }
      if (wait.isInside) {
        waitsInside.put(wait.thread, wait);
        passTurn();
      } else if (++waitsOutside == 1 && !isTurnTaken) {
        passTurn();
      }
    }
    wait.block();
  }

  /** Ends the wait of an event, in its turn. */
  synchronized void interrupt(Thread thread) {
    Wait wait = waitsInside.get(thread);
    if (wait != null) {
      wait.isInterrupted = true;
      add(nowNanos, wait);
    }
  }

  /** Ends the waits that are left, and the threads. */
  synchronized void close() {
    isClosed = true;
    events.clear();
    threads.shutdownNow();
  }

  /** A thread that waits, and the event that lets it go on. */
  private final class Wait implements Action {
    private final Thread thread = Thread.currentThread();
    private final Semaphore released = new Semaphore(0);
    private final boolean isInside;
    private boolean hasEnded;
    private volatile boolean isInterrupted;

    Wait(boolean isInside) {
      this.isInside = isInside;
    }

    void block() throws InterruptedException {
      try {
        released.acquire();
      } finally {
        end();
      }
      if (isInterrupted) {
        throw new InterruptedException();
      }
    }

    @Override
    public boolean run() {
      if (!end()) {
        return true;
      }
      released.release();
      return !isInside;
    }

    /** Returns whether this call has ended it. */
    private boolean end() {
      synchronized (EventLoop.this) {
        if (hasEnded) {
          return false;
        }
        hasEnded = true;
        if (isInside) {
          waitsInside.remove(thread);
        } else {
          waitsOutside--;
        }
        return true;
      }
    }
  }
}
