package io.lifeboat.cluster.engine;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

/** Freezes a node that runs in this process, by blocking its thread. */
public final class Freezer {
  private volatile CountDownLatch released = new CountDownLatch(0);

  /** Blocks the thread after the tasks that it already has. */
  public void freeze(Executor thread) {
    CountDownLatch latch = new CountDownLatch(1);
    released = latch;
    thread.execute(() -> {
      try {
        latch.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  public void unfreeze() {
    released.countDown();
  }
}
