package io.lifeboat.cluster.environment;

import java.util.random.RandomGenerator;

/**
 * A serial executor on the event loop. Like a thread, it wakes a little late, is busy for a moment
 * with each task, and now and then loses its processor. These times are random, so the seed decides
 * the order of tasks that are due together.
 */
final class SimulatedExecutor extends SerialExecutor {
  private static final long MIN_WAKING_NANOS = 10_000;
  private static final long MAX_WAKING_NANOS = 100_000;
  private static final long MIN_TASK_NANOS = 20_000;
  private static final long MAX_TASK_NANOS = 150_000;
  private static final int TASKS_PER_STALL = 200;
  private static final long MAX_STALL_NANOS = 5_000_000;

  private final EventLoop loop;
  private final Alarm turn;
  private final RandomGenerator random;
  private long freeNanos;

  SimulatedExecutor(String name, Environment environment, EventLoop loop, RandomGenerator random) {
    super(name, environment);
    this.loop = loop;
    this.turn = new Alarm(loop, this::takeTurn);
    this.random = random;
  }

  @Override
  void onFirstTaskChanged() {
    if (!isRunningTask()) {
      planTurn();
    }
  }

  @Override
  boolean isWakingHeld() {
    return loop.isPaused() && nanosUntilDue() <= 0;
  }

  private synchronized void planTurn() {
    long untilDue = nanosUntilDue();
    if (isFinished()) {
      loop.post(loop.nowNanos(), () -> terminated.complete(null));
    } else if (untilDue <= 0 && freeNanos > loop.nowNanos()) {
      turn.setNoLaterThan(freeNanos, false);
    } else if (untilDue < Long.MAX_VALUE) {
      long waking = random.nextLong(MIN_WAKING_NANOS, MAX_WAKING_NANOS);
      turn.setNoLaterThan(
          Math.max(freeNanos, loop.nowNanos() + Math.max(0, untilDue) + waking), untilDue > 0);
    }
  }

  private void takeTurn() {
    if (runDue()) {
      boolean stalls = random.nextInt(TASKS_PER_STALL) == 0;
      freeNanos =
          loop.nowNanos()
              + random.nextLong(MIN_TASK_NANOS, stalls ? MAX_STALL_NANOS : MAX_TASK_NANOS);
    }
    planTurn();
  }

  @Override
  void onShutdown() {
    onFirstTaskChanged();
  }

  @Override
  void interrupt(Thread running) {
    loop.interrupt(running);
  }
}
