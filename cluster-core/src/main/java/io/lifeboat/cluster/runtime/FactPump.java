package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives facts from the engine's threads without blocking them, numbers them and passes them to
 * the listeners on one thread, {@code fact-pump}. The queue is bounded. When it is full, new facts
 * are dropped and counted, and the count becomes a fact ({@code facts-dropped}).
 */
final class FactPump implements FactSink, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FactPump.class);
  static final int CAPACITY = 65_536;
  private static final long POLL_MS = 50;

  private record QueuedFact(
      long arrivedMicros, long atMicros, String observer, @Nullable CommandId cause, Fact fact) {
    QueuedFact(long atMicros, String observer, @Nullable CommandId cause, Fact fact) {
      this(atMicros, atMicros, observer, cause, fact);
    }
  }

  private final BlockingQueue<QueuedFact> queue = new ArrayBlockingQueue<>(CAPACITY);
  private final List<FactListener> listeners = new CopyOnWriteArrayList<>();
  private final AtomicLong dropped = new AtomicLong();

  private final Environment environment;
  private final long startNanos;
  private final SerialExecutor thread;
  private final Runnable pumpSoon;
  private final PauseDetector pauses = new PauseDetector(POLL_MS * 1_000, this::onPause);
  private final AtomicLong pausedMicros = new AtomicLong();
  private volatile long wokeMicros;
  private long sequence;

  private long arrivals;
  private final @Nullable FactReorderBuffer reorderBuffer;

  /**
   * Starts the thread. Set {@code ordered} if facts come from several processes and must be sorted
   * by time.
   */
  FactPump(Environment environment, boolean ordered) {
    this.environment = environment;
    this.startNanos = environment.nanoTime();
    this.reorderBuffer = ordered ? new FactReorderBuffer() : null;
    this.thread = environment.newExecutor("fact-pump");
    this.pumpSoon = thread.trigger(this::pump);
    poll();
  }

  /** Shows that the process runs, and publishes the facts that have waited for their order. */
  private void poll() {
    boolean isWaiting = reorderBuffer != null && !reorderBuffer.isEmpty();
    thread.schedule(
        () -> {
          pump();
          poll();
        },
        isWaiting ? POLL_MS / 5 : POLL_MS,
        TimeUnit.MILLISECONDS);
  }

  @Override
  public long nowMicros() {
    long now = (environment.nanoTime() - startNanos) / 1_000;
    pauses.recordActivity(now);
    return now;
  }

  /** The pause is reported before all later facts, so that listeners can take it into account. */
  private void onPause(long fromMicros, long untilMicros) {
    pausedMicros.addAndGet(untilMicros - fromMicros);
    long pausedMs = (untilMicros - fromMicros) / 1_000;
    if (pausedMs >= Fact.MachinePaused.SLEEP_MS) {
      wokeMicros = untilMicros;
    }
    Fact fact = new Fact.MachinePaused(pausedMs);
    enqueue(new QueuedFact(fromMicros, FactRecord.CONDUCTOR, null, fact));
  }

  @Override
  public long pausedMicros() {
    nowMicros(); // notices a pause that has just ended
    return pausedMicros.get();
  }

  @Override
  public long wokeMicros() {
    return wokeMicros;
  }

  @Override
  public void offer(String observer, @Nullable CommandId cause, Fact fact) {
    offerAt(Long.MAX_VALUE, observer, cause, fact);
  }

  @Override
  public void offerAt(long atMicros, String observer, @Nullable CommandId cause, Fact fact) {
    long now = nowMicros();
    enqueue(new QueuedFact(now, Math.min(now, atMicros), observer, cause, fact));
  }

  private void enqueue(QueuedFact fact) {
    if (!queue.offer(fact)) {
      dropped.incrementAndGet();
    }
    pumpSoon.run();
  }

  AutoCloseable subscribe(FactListener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  private void pump() {

    for (QueuedFact offered = queue.poll(); offered != null; offered = queue.poll()) {
      // A pause before the first fact is only a slow start.
      if (arrivals > 0 || !(offered.fact() instanceof Fact.MachinePaused)) {
        deliver(offered);
      }
      long lost = dropped.getAndSet(0);
      if (lost > 0) {
        deliver(
            new QueuedFact(nowMicros(), FactRecord.CONDUCTOR, null, new Fact.FactsDropped(lost)));
      }
      publishDue(offered.arrivedMicros());
    }
    publishDue(nowMicros());
  }

  private void deliver(QueuedFact offered) {
    FactRecord fact =
        new FactRecord(
            ++arrivals, offered.atMicros(), offered.observer(), offered.cause(), offered.fact());
    if (reorderBuffer == null) {
      publish(fact);
    } else {
      reorderBuffer.add(fact);
    }
  }

  private void publishDue(long nowMicros) {
    if (reorderBuffer != null) {
      for (FactRecord due = reorderBuffer.next(nowMicros);
          due != null;
          due = reorderBuffer.next(nowMicros)) {
        publish(due);
      }
    }
  }

  private void publish(FactRecord fact) {
    FactRecord record =
        new FactRecord(++sequence, fact.atMicros(), fact.observer(), fact.cause(), fact.fact());
    for (FactListener listener : listeners) {
      try {
        listener.onFact(record);
      } catch (RuntimeException e) {
        LOG.error("A listener failed on fact {} and goes on with the next", record.sequence(), e);
      }
    }
  }

  /** Delivers the queued facts, then ends the thread. */
  @Override
  public void close() {
    thread.finishWith(
        () -> {
          pump();
          publishDue(Long.MAX_VALUE);
        },
        Duration.ofSeconds(5));
  }
}
