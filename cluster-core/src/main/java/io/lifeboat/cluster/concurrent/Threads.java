package io.lifeboat.cluster.concurrent;

/** Waits for threads. */
public final class Threads {
  private Threads() {}

  /** Whether the thread ended within the limit. An interrupt ends the wait, and stays set. */
  public static boolean join(Thread thread, long limitMs) {
    try {
      thread.join(limitMs);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }
}
