package io.lifeboat.console;

import java.time.Duration;
import org.awaitility.Awaitility;

/**
 * For tests in which time is the input: a speaker's pause, or the length of a measurement. What the
 * product has to do is awaited as a condition instead.
 */
public final class Pacing {
  private Pacing() {}

  public static void pause(Duration time) {
    Awaitility.await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
  }
}
