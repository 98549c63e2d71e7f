package io.lifeboat.cluster.storage.datadir;

import io.lifeboat.cluster.environment.Environment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Objects;

/** Replaces a file as a whole, so that a crash leaves the old or the new content. */
public final class DurableFile {
  private static final boolean DIRECTORIES_CAN_BE_FLUSHED =
      !System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("windows");

  /** The JDK copies what it reads or writes into a native buffer, which each thread keeps. */
  static final int SLICE_BYTES = 256 * 1024;

  private DurableFile() {}

  /** Returns once the content would survive a power failure. */
  public static void replace(Path file, byte[]... content) throws IOException {
    write(nextOf(file), content);
    replaceByNext(file);
  }

  /** Where the new content of a file is written first. */
  public static Path nextOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".next");
  }

  /** Completes a replacement whose content was written to {@link #nextOf}. */
  public static void replaceByNext(Path file) throws IOException {
    Path next = nextOf(file);
    try (var _ = FileLease.acquireForRemoval(file.resolveSibling("."))) {
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
    syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
  }

  /** Writes and flushes the content. A new file's name lasts only after {@link #syncDirectory}. */
  public static void write(Path file, byte[]... content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING)) {
      append(channel, content);
      flush(channel, /* metadata= */ true);
    }
  }

  /** Writes at the channel's position, without flushing. */
  public static void append(FileChannel channel, byte[]... content) throws IOException {
    for (byte[] part : content) {
      for (int at = 0; at < part.length; ) {
        at += channel.write(ByteBuffer.wrap(part, at, Math.min(SLICE_BYTES, part.length - at)));
      }
    }
  }

  /** Returns when what was written would survive a power failure. */
  public static void flush(FileChannel channel, boolean metadata) throws IOException {
    Environment.current().resources().flush(() -> channel.force(metadata));
  }

  public static void syncDirectory(Path folder) throws IOException {
    if (DIRECTORIES_CAN_BE_FLUSHED) {
      try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
        flush(directory, /* metadata= */ true);
      }
    }
  }
}
