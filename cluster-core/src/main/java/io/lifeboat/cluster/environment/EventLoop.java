package io.lifeboat.cluster.environment;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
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
 *
 * <p>During a pause, work runs without taking time, and timers wait. A caller from outside does not
 * wait for its limit then, but only until the work is done.
 */
final class EventLoop implements ClockControl {
  private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

  private final Environment environment;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("simulation").daemon().factory());
  private final Queue<Event> work = new PriorityQueue<>();
  private final Queue<Event> timers = new PriorityQueue<>();
  private final Queue<Event> limitsOutside = new PriorityQueue<>();
  private final Queue<Event> restsAwaited = new ArrayDeque<>();
  private final Map<Thread, Wait> waitsInside = new HashMap<>();
  private volatile long nowNanos;
  private long lastNumber;
  private int waitsOutside;
  private boolean isTurnTaken;
  private boolean isClosed;
  private volatile boolean isPaused;

  record Event(long atNanos, long number, Action action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  interface Action {
    /** Returns whether the thread still has the turn. */
    boolean run();
  }

  EventLoop(Environment environment) {
    this.environment = environment;
  }

  long nowNanos() {
    return nowNanos;
  }

  boolean isPaused() {
    return isPaused;
  }

  /** Posts work that is under way, and that ends at this time. */
  void post(long atNanos, Runnable task) {
    post(atNanos, false, task);
  }

  synchronized void cancelTimer(Event timer) {
    timers.remove(timer);
  }

  Event post(long atNanos, boolean isTimer, Runnable task) {
    return add(
        isTimer ? timers : work,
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

  private synchronized Event add(Queue<Event> events, long atNanos, Action action) {
    Event event = new Event(Math.max(atNanos, nowNanos), ++lastNumber, action);
    events.add(event);
    passTurnIfFree();
    return event;
  }

  private void passTurnIfFree() {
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
    Event next = waitsOutside == 0 ? null : nextQueue().poll();
    if (next == null) {
      isTurnTaken = false;
    } else if (!isPaused) {
      nowNanos = Math.max(nowNanos, next.atNanos);
    }
    return next;
  }

  private Queue<Event> nextQueue() {
    if (!isPaused) {
      return restsAwaited.isEmpty() ? earlier(earlier(work, timers), limitsOutside) : restsAwaited;
    } else if (!timers.isEmpty() && timers.element().atNanos <= nowNanos) {
      return earlier(work, timers);
    } else if (!work.isEmpty()) {
      return work;
    }
    return restsAwaited.isEmpty() ? limitsOutside : restsAwaited;
  }

  private static Queue<Event> earlier(Queue<Event> one, Queue<Event> other) {
    return other.isEmpty() || (!one.isEmpty() && one.element().compareTo(other.element()) < 0)
        ? one
        : other;
  }

  @Override
  public synchronized void setPaused(boolean paused) {
    isPaused = paused;
    passTurnIfFree();
  }

  @Override
  public void setSpeed(int percent) {}

  @Override
  public SerialExecutor newExecutor(String name) {
    return environment.newExecutor(name);
  }

  @Override
  public void awaitRest() throws InterruptedException {
    CompletableFuture<Void> rest = new CompletableFuture<>();
    add(restsAwaited, nowNanos, () -> rest.complete(null));
    await(rest, Environment.FOREVER.toNanos());
  }

  @Override
  public synchronized void advance(Duration most) {
    if (isPaused) {
      long next = timers.isEmpty() ? Long.MAX_VALUE : timers.element().atNanos;
      nowNanos = Math.clamp(next, nowNanos, nowNanos + most.toNanos());
    }
  }

  @Override
  public Duration waited() {
    return Duration.ZERO;
  }

  /** Lets time pass until the stage has completed, or for this long. */
  void await(CompletionStage<?> stage, long limitNanos) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Wait wait = new Wait(environment.equals(Environment.current()));
    stage.whenComplete((_, _) -> add(work, nowNanos, wait));
    synchronized (this) {
      if (isClosed && limitNanos < Environment.FOREVER.toNanos()) {
        return;
      }
      if (isClosed) {
        throw new IllegalStateException("the simulation has ended");
      }
      if (limitNanos < Environment.FOREVER.toNanos()) {
        add(wait.isInside ? timers : limitsOutside, nowNanos + limitNanos, wait);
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
      add(work, nowNanos, wait);
    }
  }

  /** Ends the waits that are left, and the threads. */
  synchronized void close() {
    isClosed = true;
    List.of(work, timers, limitsOutside, restsAwaited).forEach(Queue::clear);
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
