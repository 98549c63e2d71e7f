package io.lifeboat.cluster.engine.etcd;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** etcd signals nothing, so Lifeboat asks again until a condition holds or a limit is reached. */
final class Polling {
  private Polling() {}

  static void pause(long ms) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
  }
}
