package io.lifeboat.cluster.degradation.policy;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A clock that stands still while garbage collection pauses the process. Thread-safe. */
public final class RunningTime {
  /** Concurrent collectors also report their cycles, during which the program runs. */
  private static final List<GarbageCollectorMXBean> PAUSES =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> !collector.getName().endsWith("Cycles"))
          .toList();

  private RunningTime() {}

  /** Nanoseconds from an arbitrary origin, to within a few milliseconds. */
  public static long nanos() {
    while (true) {
      long paused = pausedMillis();
      long now = System.nanoTime();
      if (paused == pausedMillis()) {
        return now - TimeUnit.MILLISECONDS.toNanos(paused);
      }
    }
  }

  private static long pausedMillis() {
    long sum = 0;
    for (GarbageCollectorMXBean collector : PAUSES) {
      sum += Math.max(0, collector.getCollectionTime());
    }
    return sum;
  }
}
