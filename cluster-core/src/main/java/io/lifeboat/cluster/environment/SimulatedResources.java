package io.lifeboat.cluster.environment;

import java.nio.file.Path;

/** An idle machine with a half-empty disk, whose power never fails. */
final class SimulatedResources implements Resources {
  private static final long HEAP_BYTES = 4L << 30;
  private static final long DISK_BYTES = 200L << 30;

  @Override
  public long heapBytes() {
    return HEAP_BYTES;
  }

  @Override
  public double cpuLoad() {
    return 0;
  }

  @Override
  public long freeBytes(Path directory) {
    return DISK_BYTES / 2;
  }

  @Override
  public long totalBytes(Path directory) {
    return DISK_BYTES;
  }

  @Override
  public <E extends Exception> void flush(Flush<E> flush) {}
}
