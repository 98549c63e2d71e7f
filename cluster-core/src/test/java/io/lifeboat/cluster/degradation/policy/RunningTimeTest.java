package io.lifeboat.cluster.degradation.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RunningTimeTest {
  @Test
  void aPauseForGarbageCollectionDoesNotCount() {
    long began = System.nanoTime();
    long running = RunningTime.nanos();
    long before = pausedMillis();
    while (pausedMillis() - before < 50) {
      System.gc();
    }
    long paused = TimeUnit.MILLISECONDS.toNanos(pausedMillis() - before);

    long counted = RunningTime.nanos() - running;

    assertThat(counted).isLessThanOrEqualTo(System.nanoTime() - began - paused);
  }

  private static long pausedMillis() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }
}
