package io.lifeboat.cluster.environment;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** The machine on which this process runs. */
final class RealResources implements Resources {
  @Override
  public long heapBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public double cpuLoad() {
    double load = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    // The JVM answers 0 to the first call, and to one that closely follows another cluster's.
    return load > 0 ? load : -1;
  }

  @Override
  public long freeBytes(Path directory) {
    return directory.toFile().getUsableSpace();
  }

  @Override
  public long totalBytes(Path directory) {
    return directory.toFile().getTotalSpace();
  }

  @Override
  public <E extends Exception> void flush(Flush<E> flush) throws E {
    flush.run();
  }
}
