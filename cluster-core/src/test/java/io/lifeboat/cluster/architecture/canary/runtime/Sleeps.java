package io.lifeboat.cluster.architecture.canary.runtime;

import java.util.concurrent.TimeUnit;

/** A canary: it bypasses the environment. */
public final class Sleeps {
  void rest() throws InterruptedException {
    TimeUnit.SECONDS.sleep(1);
  }
}
