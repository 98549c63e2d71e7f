package io.lifeboat.cluster.process;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures this process. */
final class CurrentProcess {
  private static final Logger LOG = LoggerFactory.getLogger(CurrentProcess.class);
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+)");
  private long lastNanos = System.nanoTime();
  private long lastCpuNanos = cpuNanos();

  Fact.ProcessFigures measure(NodeId node) {
    long now = System.nanoTime();
    long cpu = cpuNanos();
    int percent = (int) (100 * (cpu - lastCpuNanos) / Math.max(1, now - lastNanos));
    lastNanos = now;
    lastCpuNanos = cpu;
    List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    Runtime runtime = Runtime.getRuntime();
    return new Fact.ProcessFigures(
        node,
        ProcessHandle.current().pid(),
        residentBytes(),
        runtime.totalMemory() - runtime.freeMemory(),
        runtime.maxMemory(),
        percent,
        collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum(),
        collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum());
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  private static @Nullable Long residentBytes() {
    try {
      Matcher found = RESIDENT.matcher(Files.readString(Path.of("/proc/self/status")));
      return found.find() ? Long.valueOf(Long.parseLong(found.group(1)) * 1_024) : null;
    } catch (IOException e) {
      LOG.trace("Only Linux reports the resident size here", e);
      return null;
    }
  }
}
