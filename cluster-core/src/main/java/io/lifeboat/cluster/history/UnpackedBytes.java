package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.GzipInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The content of a history in gzip, as it was when it was opened. A reader that only moves forward
 * needs no disk space. When a reader first goes back, as a replay does, unpacking starts again and
 * keeps what it unpacks in a temporary file.
 */
final class UnpackedBytes implements HistoryBytes {
  private static final int PIECE = 1 << 20;

  private final HistoryBytes packed;
  private final long size;
  private final GzipInput.End end;

  private GzipInput input;
  private long unpacked;
  private boolean closed;

  /** The bytes just before {@link #unpacked}, from the position of the last read. */
  private byte[] recent = new byte[0];

  private HistoryBytes.@Nullable OfFile copy;

  /**
   * Unpacks everything once, so that a file is refused before any work is spent on its lines.
   *
   * @throws ExplainedIOException if the content is larger than the limit
   */
  UnpackedBytes(HistoryBytes packed, long mostBytes) throws IOException {
    this.packed = packed;
    try (GzipInput all = new GzipInput(packed.stream())) {
      size = all.measure(mostBytes);
      end = all.end();
    }
    input = new GzipInput(packed.stream());
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public GzipInput.End end() {
    return end;
  }

  @Override
  public synchronized byte[] read(long from, int most) throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    int length = Math.clamp(size - from, 0, most);
    if (length == 0) {
      return new byte[0];
    }
    if (copy == null && from < unpacked - recent.length) {
      copy = new HistoryBytes.OfFile(HistoryBytes.temporaryFile());
      input.close();
      input = new GzipInput(packed.stream());
      unpacked = 0;
      recent = new byte[0];
    }
    return copy == null ? readForward(from, length) : readCopy(copy, from, length);
  }

  private byte[] readForward(long from, int length) throws IOException {
    while (unpacked < from) {
      unpack(new byte[(int) Math.min(PIECE, from - unpacked)], 0);
    }
    int kept = (int) (unpacked - from);
    byte[] next = new byte[Math.max(kept, length)];
    System.arraycopy(recent, recent.length - kept, next, 0, kept);
    unpack(next, kept);
    recent = next;
    return Arrays.copyOf(next, length);
  }

  private byte[] readCopy(HistoryBytes.OfFile file, long from, int length) throws IOException {
    while (unpacked < from + length) {
      byte[] piece = new byte[(int) Math.min(PIECE, size - unpacked)];
      unpack(piece, 0);
      for (ByteBuffer rest = ByteBuffer.wrap(piece); rest.hasRemaining(); ) {
        file.file().write(rest, unpacked - rest.remaining());
      }
    }
    return file.read(from, length);
  }

  /** Fills the rest of the array. */
  private void unpack(byte[] into, int from) throws IOException {
    int wanted = into.length - from;
    if (input.readNBytes(into, from, wanted) < wanted) {
      throw new ExplainedIOException(FileError.FILE_CHANGED.of());
    }
    unpacked += wanted;
  }

  @Override
  public synchronized void close() throws IOException {
    try (packed;
        var _ = copy) {
      closed = true;
      input.close();
    }
  }
}
