package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Times the writes of one process to its disk, and reports when they are slow. The fault that slows
 * them acts here too, but the reports rest on the measured times alone. Thread-safe.
 */
public final class DiskMonitor {
  private static final long SLOW_MS = 100;

  /** One slow write may be a pause of the machine, so this many of the last eight must be slow. */
  private static final int SLOW_WRITES = 3;

  private static final int LAST_EIGHT = 0xff;
  private static final long RECOVERED_MICROS = 5_000_000;

  /** Shorter writes delay responses too, if eight in a row take this long. */
  private static final long STEADILY_SLOW_MS = 30;

  private final NodeId self;
  private final FactSink facts;
  private final Environment environment = Environment.current();
  private final ChangeSignal delayChanged = new ChangeSignal(environment);
  private volatile int delayMs;
  private CompletableFuture<Long> firstDelayed = new CompletableFuture<>();

  private int inProgress;

  /** One bit for each recent write: whether it was slow. */
  private int slowWriteBits;

  private int steadyWriteBits;
  private boolean slow;
  private long lastSlowMicros;
  private long lastWriteMs;

  public DiskMonitor(NodeId self, FactSink facts) {
    this.self = self;
    this.facts = facts;
  }

  /** A write in progress. */
  public interface Write extends AutoCloseable {
    @Override
    void close();
  }

  /** See {@link FaultPoints#delayDiskWrites}. It also applies to writes that are waiting. */
  public synchronized CompletableFuture<Long> setDelay(int ms) {
    firstDelayed.cancel(false);
    firstDelayed = ms == 0 ? CompletableFuture.completedFuture(0L) : new CompletableFuture<>();
    delayMs = ms;
    delayChanged.signal();
    return firstDelayed;
  }

  /** Starts a write on the thread that will perform it, and blocks that thread for the delay. */
  public Write startWrite() {
    long startMicros = facts.nowMicros();
    synchronized (this) {
      inProgress++;
    }
    awaitDelay();
    return () -> onWritten((facts.nowMicros() - startMicros) / 1_000);
  }

  private void awaitDelay() {
    long startNanos = environment.nanoTime();
    while (delayMs > 0 && !Thread.currentThread().isInterrupted()) {
      int seenMs = delayMs;
      Duration left = Duration.ofMillis(seenMs).minusNanos(environment.nanoTime() - startNanos);
      if (!left.isPositive()) {
        return;
      }
      delayChanged.awaitQuietly(() -> delayMs != seenMs, left);
    }
  }

  private synchronized void onWritten(long ms) {
    inProgress--;
    lastWriteMs = ms;
    if (ms >= delayMs) {
      firstDelayed.complete(ms);
    }
    slowWriteBits = ((slowWriteBits << 1) | (ms >= SLOW_MS ? 1 : 0)) & LAST_EIGHT;
    steadyWriteBits = ((steadyWriteBits << 1) | (ms >= STEADILY_SLOW_MS ? 1 : 0)) & LAST_EIGHT;
    boolean isSteady = steadyWriteBits == LAST_EIGHT;
    if (ms >= SLOW_MS || isSteady) {
      lastSlowMicros = facts.nowMicros();
      if (!slow && (isSteady || Integer.bitCount(slowWriteBits) >= SLOW_WRITES)) {
        report(true);
      }
    }
  }

  /** Reports a recovery. An idle node has no write that would show it. */
  public synchronized void sample() {
    if (slow && inProgress == 0 && facts.nowMicros() - lastSlowMicros >= RECOVERED_MICROS) {
      slowWriteBits = 0;
      steadyWriteBits = 0;
      report(false);
    }
  }

  private void report(boolean isSlow) {
    slow = isSlow;
    facts.offer(self.value(), new Fact.DiskLatency(self, isSlow, lastWriteMs));
  }
}
