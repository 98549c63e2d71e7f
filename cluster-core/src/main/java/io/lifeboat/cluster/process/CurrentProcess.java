package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures this process, and exhausts its resources for faults. */
final class CurrentProcess {
  private static final Logger LOG = LoggerFactory.getLogger(CurrentProcess.class);
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+)");
  private static final int LEAK_STEPS = 160;
  private static final long LEAK_EVERY_MS = 30;
  private final List<byte[]> leaked = new ArrayList<>();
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

  /** Fills the heap within a few seconds. The virtual machine then exits. */
  void leakMemory(ScheduledExecutorService timer) {
    int step = Math.toIntExact(Runtime.getRuntime().maxMemory() / LEAK_STEPS);
    timer.scheduleWithFixedDelay(
        () -> leaked.add(new byte[step]), 0, LEAK_EVERY_MS, TimeUnit.MILLISECONDS);
  }

  /** Makes the kernel refuse every write to a file. A real quota would need root. */
  static CompletableFuture<Void> failFileWrites() {
    RefusedByNodeException refused = new RefusedByNodeException(Explanation.NO_PRLIMIT.of());
    try {
      return new ProcessBuilder("prlimit", "--fsize=0", "--pid=" + ProcessHandle.current().pid())
          .start()
          .onExit()
          .thenAccept(
              ended -> {
                if (ended.exitValue() != 0) {
                  throw refused;
                }
              });
    } catch (IOException e) {
      return CompletableFuture.failedFuture(refused.initCause(e));
    }
  }
}
