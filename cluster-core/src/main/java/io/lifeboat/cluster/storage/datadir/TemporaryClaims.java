package io.lifeboat.cluster.storage.datadir;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Marks temporary directories as in use by this process, even while no cluster has them open, so
 * that the next start can remove them after a crash. A claim is a locked file next to the
 * directory. Inside, it would be copied into checkpoints, and closing it after the copy would
 * release the lock.
 */
final class TemporaryClaims {
  private static final String SUFFIX = ".claim";

  /** The open claims, by the directory's name. */
  private static final Map<String, FileChannel> HELD = new HashMap<>();

  private TemporaryClaims() {}

  /** Claims the directory until it is released or this process ends. */
  static synchronized void claim(Path directory) throws IOException {
    // The file gets its name once it is locked, so that no other process finds it unlocked.
    Path unnamed = directory.resolve("new" + SUFFIX);
    FileChannel channel =
        FileChannel.open(unnamed, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try {
      channel.lock();
      Files.move(unnamed, fileOf(directory), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    HELD.put(name(directory), channel);
  }

  /** Gives up the claim of this process, if it has one. */
  static synchronized void release(Path directory) throws IOException {
    FileChannel channel = HELD.remove(name(directory));
    if (channel != null) {
      channel.close();
      Files.deleteIfExists(fileOf(directory));
    }
  }

  /** Whether any process has claimed the directory, even one that has ended. */
  static boolean exists(Path directory) {
    return Files.isRegularFile(fileOf(directory), LinkOption.NOFOLLOW_LINKS);
  }

  /** Deletes a claimed directory and its claim, unless a process still uses it. */
  static synchronized void deleteIfAbandoned(Path directory) throws IOException {
    if (HELD.containsKey(name(directory))) {
      return;
    }
    try (FileChannel channel = FileChannel.open(fileOf(directory), StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock == null || DataDirectory.isInUse(directory)) {
        return;
      }
      DataDirectory.deleteRecursively(directory);
    }
    Files.deleteIfExists(fileOf(directory));
  }

  private static Path fileOf(Path directory) {
    return directory.resolveSibling(name(directory) + SUFFIX);
  }

  private static String name(Path directory) {
    return String.valueOf(directory.getFileName());
  }
}
