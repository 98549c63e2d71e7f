package io.lifeboat.cluster;

import java.time.Duration;
import org.awaitility.Awaitility;

/**
 * For tests in which time is the input: the moment of a fault, or the length of a measurement. What
 * the product has to do is awaited as a condition instead.
 */
public final class Pacing {
  private Pacing() {}

  public static void pause(Duration time) {
    Awaitility.await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
  }

  public static void pause(long ms) {
    pause(Duration.ofMillis(ms));
  }
}
