package io.lifeboat.cluster.environment;

import java.util.random.RandomGenerator;

/**
 * A serial executor on the event loop. A task starts a random moment after it is due, as a thread
 * wakes a little late, and now and then the executor stalls, as when a thread loses its processor.
 * So the seed decides the order of tasks that are due together.
 */
final class SimulatedExecutor extends SerialExecutor {
  private static final long MIN_LATE_NANOS = 10_000;
  private static final long MAX_LATE_NANOS = 100_000;

  private static final int TASKS_PER_STALL = 200;
  private static final long MAX_STALL_NANOS = 5_000_000;

  private final EventLoop loop;
  private final RandomGenerator random;

  /** The tasks that became due while another one waited. */
  private int heldUp;

  private long stalledUntilNanos;

  SimulatedExecutor(String name, Environment environment, EventLoop loop, RandomGenerator random) {
    super(name, environment);
    this.loop = loop;
    this.random = random;
  }

  @Override
  void onScheduled(long dueNanos, boolean isFirst) {
    postTurn(dueNanos);
  }

  private synchronized void postTurn(long dueNanos) {
    loop.post(dueNanos + random.nextLong(MIN_LATE_NANOS, MAX_LATE_NANOS), this::takeTurn);
  }

  private void takeTurn() {
    if (isRunningTask()) {
      heldUp++;
      return;
    }
    if (loop.nowNanos() < stalledUntilNanos) {
      postTurn(stalledUntilNanos);
      return;
    }
    if (runDue() && random.nextInt(TASKS_PER_STALL) == 0) {
      stalledUntilNanos = loop.nowNanos() + random.nextLong(MAX_STALL_NANOS);
    }
    for (; heldUp > 0; heldUp--) {
      postTurn(loop.nowNanos());
    }
    if (isShutdown() && isFinished()) {
      terminated.complete(null);
    }
  }

  @Override
  void onShutdown() {
    postTurn(loop.nowNanos());
  }

  @Override
  void interrupt(Thread running) {
    loop.interrupt(running);
  }
}
