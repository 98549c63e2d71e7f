package io.lifeboat.cluster.journal;

import io.lifeboat.cluster.datadir.FileLease;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A node's file, mapped for reading until it is closed. Confined to the thread that opened it. */
final class MappedFile implements AutoCloseable {
  private final Arena arena = Arena.ofConfined();
  private final FileLease lease;
  private final MemorySegment bytes;

  MappedFile(Path file) throws IOException {
    this.lease = FileLease.acquireForOpen(file);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      this.bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
    } catch (IOException | RuntimeException e) {
      arena.close();
      lease.close();
      throw e;
    }
  }

  MemorySegment bytes() {
    return bytes;
  }

  @Override
  public void close() {
    arena.close();
    lease.close();
  }
}
