package io.lifeboat.console.architecture.canary.cluster.runtime;

import java.util.concurrent.locks.LockSupport;

/** A canary: it bypasses the environment. */
public final class Parks {
  void rest() {
    LockSupport.parkNanos(1_000);
  }
}
