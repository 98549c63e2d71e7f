package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.Checksum;

/**
 * A node's file, read by position through a buffer. Confined to the thread that opened it.
 *
 * <p>The file is not mapped. Reading a mapping raises SIGBUS after the end of a file that shrank,
 * and in a hole of a file on a full tmpfs. Inside a checksum routine, that ends the JVM. Here a
 * hole reads as zeros, and bytes that are gone cause a {@link FileShrankException}.
 */
final class BufferedFile implements AutoCloseable {
  /** Twice the longest entry, so that a search for records does not read again at each step. */
  static final int BUFFER_BYTES = 128 * 1024;

  private final Path file;
  private final FileLease lease;
  private final FileChannel channel;
  private final long size;
  private final Arena arena;
  private final ByteBuffer buffer;

  /** The same memory, for calls that move a position and a limit. */
  private final ByteBuffer view;

  private long bufferedFrom;
  private long bufferedTo;

  @SuppressWarnings("MustBeClosedChecker") // close() closes the arena.
  BufferedFile(Path file) throws IOException {
    this.file = file;
    this.lease = FileLease.acquireForOpen(file);
    try {
      this.size = Files.size(file);
      this.channel = FileChannel.open(file, StandardOpenOption.READ);
    } catch (IOException | RuntimeException e) {
      lease.close();
      throw e;
    }
    this.arena = Arena.ofConfined();
    this.buffer = arena.allocate(BUFFER_BYTES).asByteBuffer();
    this.view = buffer.duplicate();
  }

  /** The size when the file was opened. */
  long size() {
    return size;
  }

  byte byteAt(long at) throws IOException {
    return buffer.get(load(at, Byte.BYTES));
  }

  int intAt(long at) throws IOException {
    return buffer.getInt(load(at, Integer.BYTES));
  }

  long longAt(long at) throws IOException {
    return buffer.getLong(load(at, Long.BYTES));
  }

  byte[] bytesAt(long at, int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; done += BUFFER_BYTES) {
      int part = Math.min(BUFFER_BYTES, length - done);
      buffer.get(load(at + done, part), bytes, done, part);
    }
    return bytes;
  }

  void update(Checksum checksum, long at, int length) throws IOException {
    for (int done = 0; done < length; done += BUFFER_BYTES) {
      int part = Math.min(BUFFER_BYTES, length - done);
      int offset = load(at + done, part);
      checksum.update(view.limit(offset + part).position(offset));
    }
  }

  /** Buffers as much of a range as fits, so that its parts can be read in any order. */
  void prefetch(long at, int length) throws IOException {
    load(at, Math.min(length, BUFFER_BYTES));
  }

  /** The position after the last byte of a range that is not zero; its start if there is none. */
  long endOfData(long from, long to) throws IOException {
    long end = from;
    for (long at = from; at < Math.min(to, size); at++) {
      if (byteAt(at) != 0) {
        end = at + 1;
      }
    }
    return end;
  }

  /** Makes the next read see what was written meanwhile. */
  void discardBuffer() {
    bufferedTo = bufferedFrom;
  }

  /** Returns the offset of these bytes in the buffer. */
  private int load(long at, int length) throws IOException {
    if (at < bufferedFrom || at + length > bufferedTo) {
      fill(at, length);
    }
    return (int) (at - bufferedFrom);
  }

  private void fill(long at, int needed) throws IOException {
    discardBuffer();
    view.clear();
    while (view.position() < needed) {
      if (channel.read(view, at + view.position()) < 0) {
        throw new FileShrankException(file);
      }
    }
    bufferedFrom = at;
    bufferedTo = at + view.position();
  }

  @Override
  public void close() throws IOException {
    try (lease;
        arena) {
      channel.close();
    }
  }
}
