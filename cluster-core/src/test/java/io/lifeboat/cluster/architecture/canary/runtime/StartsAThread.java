package io.lifeboat.cluster.architecture.canary.runtime;

/** A canary: it bypasses the environment. */
public final class StartsAThread {
  void start(Runnable task) {
    Thread.ofVirtual().start(task);
  }
}
