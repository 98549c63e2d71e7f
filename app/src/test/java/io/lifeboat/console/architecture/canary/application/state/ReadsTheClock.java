package io.lifeboat.console.architecture.canary.application.state;

import java.util.function.LongSupplier;

/** A canary: it bypasses the environment. */
public final class ReadsTheClock {
  LongSupplier clock() {
    return System::nanoTime;
  }
}
