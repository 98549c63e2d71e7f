package io.lifeboat.console.application.diagnostics.smoke;

import java.time.Duration;

/** The limit for a slow window, shared by its watchdog, the smoke test and the benchmarks. */
public final class Responsiveness {
  /** A response within this time feels immediate (Nielsen, Usability Engineering, 1993). */
  public static final Duration TOO_SLOW = Duration.ofMillis(100);

  private Responsiveness() {}
}
