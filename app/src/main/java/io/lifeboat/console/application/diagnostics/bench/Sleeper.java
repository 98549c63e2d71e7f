package io.lifeboat.console.application.diagnostics.bench;

import java.time.Duration;

/** Lets time pass during a benchmark. */
public interface Sleeper {
  /**
   * Waits.
   *
   * @throws InterruptedException when the console is closed meanwhile
   */
  void sleep(Duration time) throws InterruptedException;
}
