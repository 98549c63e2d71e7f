package io.lifeboat.cluster.environment;

import java.nio.file.Path;

/** The resources of the machine on which outcomes depend. */
public interface Resources {
  /** The size to which the heap of this process may grow. */
  long heapBytes();

  /** The share of all processors that was used lately; negative if it is not known. */
  double cpuLoad();

  /** The free space on the disk of a directory; 0 if the directory does not exist. */
  long freeBytes(Path directory);

  /** The size of the disk of a directory; 0 if it is not known. */
  long totalBytes(Path directory);

  /** Returns when what was written would survive a power failure. */
  <E extends Exception> void flush(Flush<E> flush) throws E;

  /** The call that flushes one file. */
  @FunctionalInterface
  interface Flush<E extends Exception> {
    void run() throws E;
  }
}
