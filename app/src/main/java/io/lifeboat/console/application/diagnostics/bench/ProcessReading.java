package io.lifeboat.console.application.diagnostics.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The processor time of this process so far.
 *
 * @param atNanos the time of the reading
 * @param processNanos the time of all threads, including those of the JVM
 * @param threadNanos the time of each living Java thread, by its id
 * @param groups the group of each of these threads
 */
public record ProcessReading(
    long atNanos, long processNanos, Map<Long, Long> threadNanos, Map<Long, CpuGroup> groups) {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String RESIDENT = "VmRSS:";
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long KIB_PER_MIB = 1_024;

  public ProcessReading {
    threadNanos = Map.copyOf(threadNanos);
    groups = Map.copyOf(groups);
  }

  /** Reads the figures of this process. */
  public static ProcessReading now() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> nanos = new HashMap<>();
    Map<Long, CpuGroup> groups = new HashMap<>();
    for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
      long spent = thread == null ? -1 : threads.getThreadCpuTime(thread.getThreadId());
      if (thread != null && spent >= 0) {
        nanos.put(thread.getThreadId(), spent);
        groups.put(thread.getThreadId(), CpuGroup.of(thread.getThreadName()));
      }
    }
    long process =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    return new ProcessReading(System.nanoTime(), process, nanos, groups);
  }

  /** Processor time since another reading, in seconds. */
  public double coreSecondsSince(ProcessReading before) {
    return (processNanos - before.processNanos) / NANOS_PER_SECOND;
  }

  /** Processor time since another reading, as a share of one core. */
  public double coresSince(ProcessReading before) {
    return (double) (processNanos - before.processNanos) / (atNanos - before.atNanos);
  }

  /** The share of one core by purpose. The sum is {@link #coresSince}. */
  public Map<CpuGroup, Double> sharesSince(ProcessReading before) {
    Map<CpuGroup, Double> shares = new EnumMap<>(CpuGroup.class);
    double elapsed = atNanos - before.atNanos;
    double java = 0;
    for (CpuGroup group : CpuGroup.values()) {
      shares.put(group, 0.0);
    }
    for (Map.Entry<Long, Long> thread : threadNanos.entrySet()) {
      long spent = thread.getValue() - before.threadNanos.getOrDefault(thread.getKey(), 0L);
      shares.merge(
          groups.getOrDefault(thread.getKey(), CpuGroup.CLUSTER), spent / elapsed, Double::sum);
      java += spent / elapsed;
    }
    shares.merge(CpuGroup.MACHINE, Math.max(0, coresSince(before) - java), Double::sum);
    return shares;
  }

  /** The resident memory in MiB; null where the system does not report it. */
  public static @Nullable Long residentMib() {
    try {
      return Files.readAllLines(STATUS).stream()
          .filter(line -> line.startsWith(RESIDENT))
          .map(line -> Long.parseLong(line.replaceAll("\\D", "")) / KIB_PER_MIB)
          .findFirst()
          .orElse(null);
    } catch (IOException e) {
      return null;
    }
  }
}
