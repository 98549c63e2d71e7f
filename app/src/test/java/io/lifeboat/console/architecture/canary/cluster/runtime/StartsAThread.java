package io.lifeboat.console.architecture.canary.cluster.runtime;

/** A canary: it bypasses the environment. */
public final class StartsAThread {
  void start(Runnable task) {
    Thread.ofVirtual().start(task);
  }
}
