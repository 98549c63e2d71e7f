package io.lifeboat.cluster.recovery.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.RestoreStep;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Packs the entries of a backup into steps that fit into a log entry. */
final class RestoreChunker {
  /** The size of a step with several entries. */
  static final int BYTES = 16 * 1024;

  private static final int OVERHEAD = 24;
  private static final int STEP_OVERHEAD = 64;
  private static final int SMALLEST_PIECE_BYTES = 8;
  private static final int MAX_BYTES_PER_CHAR = 3;

  private final long restore;
  private final int maxWriteBytes;
  private final StepConsumer use;
  private final List<KeyValueEntry> chunk = new ArrayList<>();
  private int bytes;

  /** Receives a step. */
  @FunctionalInterface
  interface StepConsumer {
    void use(RestoreStep step) throws IOException;
  }

  /**
   * @param maxWriteBytes what fits into a log entry
   */
  RestoreChunker(long restore, int maxWriteBytes, StepConsumer use) {
    this.maxWriteBytes = maxWriteBytes;
    this.restore = restore;
    this.use = use;
  }

  void add(KeyValueEntry entry) throws IOException {
    Versioned whole = entry.entry();
    String value = whole.value();
    int pieceBytes =
        Math.max(
            SMALLEST_PIECE_BYTES,
            maxWriteBytes - STEP_OVERHEAD - entry.key().getBytes(UTF_8).length);
    int end = endOfPiece(value, 0, pieceBytes);
    addToChunk(
        new KeyValueEntry(
            entry.key(),
            new Versioned(value.substring(0, end), whole.version(), whole.revision())));
    while (end < value.length()) {
      flush();
      int start = end;
      end = endOfPiece(value, start, pieceBytes);
      use.use(new RestoreStep.Extend(restore, entry.key(), start, value.substring(start, end)));
    }
  }

  /** A piece never ends inside a surrogate pair, whose halves have no encoding. */
  private static int endOfPiece(String value, int start, int pieceBytes) {
    int end = Math.min(value.length(), start + pieceBytes);
    if (value.substring(start, end).getBytes(UTF_8).length > pieceBytes) {
      end = Math.min(end, start + pieceBytes / MAX_BYTES_PER_CHAR);
    }
    return end < value.length() && Character.isHighSurrogate(value.charAt(end - 1)) ? end - 1 : end;
  }

  private void addToChunk(KeyValueEntry entry) throws IOException {
    int size =
        OVERHEAD
            + entry.key().getBytes(UTF_8).length
            + entry.entry().value().getBytes(UTF_8).length;
    if (bytes + size > BYTES) {
      flush();
    }
    chunk.add(entry);
    bytes += size;
  }

  /** Passes on the entries that are left. */
  void flush() throws IOException {
    if (!chunk.isEmpty()) {
      use.use(new RestoreStep.Stage(restore, chunk));
      chunk.clear();
      bytes = 0;
    }
  }
}
