package io.lifeboat.cluster.storage.datadir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Keeps this process from deleting or replacing a node's file while another of its threads has it
 * open or mapped, which Windows refuses. A lease covers the directory, is held only while one file
 * is used, and is closed by the thread that took it. A thread that reads must not remove.
 */
public final class FileLease implements AutoCloseable {
  private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
  private static final ConcurrentMap<Path, Shared> DIRECTORIES = new ConcurrentHashMap<>();

  private final Path directory;
  private final Lock lock;

  private record Shared(ReadWriteLock locks, int leases) {}

  private FileLease(Path directory, boolean exclusive) {
    this.directory = directory;
    ReadWriteLock locks =
        DIRECTORIES
            .merge(
                directory,
                new Shared(new ReentrantReadWriteLock(), 1),
                (old, _) -> new Shared(old.locks(), old.leases() + 1))
            .locks();
    this.lock = exclusive ? locks.writeLock() : locks.readLock();
    lock.lock();
  }

  /** Take this before the file is opened, and close it afterwards. */
  public static FileLease acquireForOpen(Path file) {
    return new FileLease(file.toAbsolutePath().resolve("..").normalize(), false);
  }

  /** Reads a whole file under a lease. */
  public static byte[] readAllBytes(Path file) throws IOException {
    try (var _ = acquireForOpen(file);
        FileChannel channel = FileChannel.open(file)) {
      if (channel.size() > MAX_ARRAY_BYTES) {
        throw new IOException(file.getFileName() + " is larger than 2 GB");
      }
      byte[] bytes = new byte[(int) channel.size()];
      for (int at = 0; at < bytes.length; ) {
        int length = Math.min(DurableFile.SLICE_BYTES, bytes.length - at);
        int count = channel.read(ByteBuffer.wrap(bytes, at, length));
        if (count < 0) {
          return Arrays.copyOf(bytes, at); // it has shrunk meanwhile
        }
        at += count;
      }
      return bytes;
    }
  }

  /** Waits until no other thread has a file of this directory open. */
  public static FileLease acquireForRemoval(Path directory) {
    return new FileLease(directory.toAbsolutePath().normalize(), true);
  }

  @Override
  public void close() {
    lock.unlock();
    DIRECTORIES.computeIfPresent(
        directory,
        (_, old) -> old.leases() == 1 ? null : new Shared(old.locks(), old.leases() - 1));
  }
}
