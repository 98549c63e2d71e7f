package io.lifeboat.cluster.architecture.canary.runtime;

import java.util.function.LongSupplier;

/** A canary: it bypasses the environment. */
public final class ReadsTheClock {
  LongSupplier clock() {
    return System::nanoTime;
  }
}
