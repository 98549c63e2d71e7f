package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.keyvalue.KeyValueEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Packs the entries of a backup into chunks that fit into a log entry. */
public final class RestoreChunker implements BackupFolder.EntryConsumer {
  /**
   * The chunk size. A log entry can hold 64 KiB, or 32 KiB in the smallest segments. An entry of
   * the backup is never split.
   */
  static final int BYTES = 16 * 1024;

  private static final int OVERHEAD = 24;

  private final ChunkConsumer use;
  private final int limit;
  private List<KeyValueEntry> chunk = new ArrayList<>();
  private int bytes;

  /** Receives a chunk. */
  @FunctionalInterface
  public interface ChunkConsumer {
    void use(List<KeyValueEntry> chunk) throws IOException;
  }

  public RestoreChunker(ChunkConsumer use) {
    this(use, BYTES);
  }

  RestoreChunker(ChunkConsumer use, int limit) {
    this.use = use;
    this.limit = limit;
  }

  @Override
  public void accept(KeyValueEntry entry) throws IOException {
    int size =
        OVERHEAD
            + entry.key().getBytes(StandardCharsets.UTF_8).length
            + entry.entry().value().getBytes(StandardCharsets.UTF_8).length;
    if (!chunk.isEmpty() && bytes + size > limit) {
      flush();
    }
    chunk.add(entry);
    bytes += size;
  }

  /** Passes on the last chunk. */
  public void flush() throws IOException {
    if (!chunk.isEmpty()) {
      use.use(chunk);
      chunk = new ArrayList<>();
      bytes = 0;
    }
  }
}
