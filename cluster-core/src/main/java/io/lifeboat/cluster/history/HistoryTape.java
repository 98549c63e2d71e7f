package io.lifeboat.cluster.history;

import com.google.common.base.Utf8;
import com.google.common.primitives.Bytes;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.GzipInput;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads complete lines of a history from any position, even while it is being written. A history in
 * gzip is read as it was when it was opened, and positions count its unpacked bytes. Thread-safe.
 */
public final class HistoryTape implements Closeable {
  private static final byte[] FACT = ascii("{\"sequence\":");
  private static final byte[] NOTE = ascii("{\"note\":");
  private static final int MAX_HEADER_BYTES = 4_096;
  private static final int LONGEST_LINE = FactJson.MAX_LINE_CHARS;
  private static final int PIECE = 1 << 20;

  private final String name;
  private final HistoryBytes file;
  private final HistoryHeader header;
  private final long beginOffset;

  private HistoryTape(String name, HistoryBytes file) throws IOException {
    this.name = name;
    this.file = file;
    byte[] first = read(0, MAX_HEADER_BYTES);
    int end = indexOfBreak(first, 0);
    if (end < 0 && first.length < MAX_HEADER_BYTES && file.end() == GzipInput.End.CUT_SHORT) {
      throw damaged(1, 1, FileError.GZIP_CUT_SHORT.of());
    }
    if (end >= 0
        && (!Utf8.isWellFormed(first, 0, end)
            || Bytes.contains(Arrays.copyOf(first, end), (byte) 0))) {
      throw damaged(1, 1, FileError.LINE_NOT_UTF_8.of());
    }
    String line = end < 0 ? "" : TextFile.decodeLeniently(Arrays.copyOf(first, end));
    if (!HistoryText.isHeader(line)) {
      Phrase reason = FileError.HISTORY_HEADER.of("{\"lifeboatHistory\":2,…}");
      boolean isEmpty = TextFile.decodeLeniently(first).isEmpty();
      throw damaged(1, 1, isEmpty ? FileError.EMPTY_HISTORY.of(reason) : reason);
    }
    try {
      header = FactJson.read(line, HistoryHeader.class);
    } catch (MalformedFactException e) {
      throw damaged(1, e);
    }
    if (header.lifeboatHistory() < 1 || header.lifeboatHistory() > HistoryHeader.VERSION) {
      throw damaged(
          1, 1, FileError.OTHER_VERSION.of(header.lifeboatHistory(), HistoryHeader.VERSION));
    }
    beginOffset = end + 1L;
  }

  /**
   * Opens a history and reads its header.
   *
   * @throws HistoryDamagedException when it is not a history of a known version
   * @throws IOException also when it is compressed, and larger than {@link
   *     HistoryWriter#DEFAULT_MAX_BYTES} when unpacked
   */
  public static HistoryTape open(Path file) throws IOException {
    return open(file, HistoryWriter.DEFAULT_MAX_BYTES);
  }

  static HistoryTape open(Path file, long mostUnpacked) throws IOException {
    HistoryBytes bytes = HistoryBytes.open(file, mostUnpacked);
    try {
      return new HistoryTape(String.valueOf(file.getFileName()), bytes);
    } catch (IOException e) {
      bytes.close();
      throw e;
    }
  }

  public HistoryHeader header() {
    return header;
  }

  /** The position of the first line after the header. */
  public long begin() {
    return beginOffset;
  }

  /** The current length of the file. */
  public long size() throws IOException {
    return file.size();
  }

  /** Reads at most this many bytes from a position. */
  public byte[] read(long from, int most) throws IOException {
    return file.read(from, most);
  }

  /**
   * Reads complete lines from a position: at least one when there is one.
   *
   * @param most the chunk size; a longer line is returned as a whole
   * @param line the number of the first line, counted from 1
   */
  public byte[] lines(long from, int most, long line) throws IOException {
    int wanted = most;
    while (true) {
      byte[] bytes = read(from, wanted);
      int end = Bytes.lastIndexOf(bytes, (byte) '\n');
      if (end >= 0) {
        return end + 1 == bytes.length ? bytes : Arrays.copyOf(bytes, end + 1);
      }
      if (bytes.length > LONGEST_LINE) {
        throw damaged(line, LONGEST_LINE, FileError.LINE_TOO_LONG.of());
      }
      if (bytes.length < wanted) {
        if (file.end() == GzipInput.End.DAMAGED) {
          throw damaged(line, 1, FileError.GZIP_DAMAGED.of());
        }
        return terminateClosingLine(bytes);
      }

      wanted *= 2;
    }
  }

  /**
   * Adds the missing line break to a closing line. Any other incomplete line may still be growing.
   */
  private static byte[] terminateClosingLine(byte[] rest) {
    if (rest.length > MAX_HEADER_BYTES
        || !HistoryText.isClosingLine(new String(rest, StandardCharsets.UTF_8))) {
      return new byte[0];
    }
    byte[] whole = Arrays.copyOf(rest, rest.length + 1);
    whole[rest.length] = '\n';
    return whole;
  }

  /** Receives the lines of a history one by one. */
  @FunctionalInterface
  public interface LineReader {
    /**
     * Receives a line.
     *
     * @param from the position of its first byte
     * @param to the position after its last byte, before the line break
     * @param line its number in the file, counted from 1
     */
    void read(byte[] bytes, int from, int to, long line) throws IOException;
  }

  /**
   * Reads all complete lines after the header, with one chunk of the file in memory at a time.
   *
   * @return whether an incomplete line follows
   */
  public boolean readThrough(LineReader reader) throws IOException {
    long line = 1;
    long from = beginOffset;
    while (true) {
      byte[] bytes = lines(from, PIECE, line + 1);
      if (bytes.length == 0) {
        return from < size();
      }
      int at = 0;
      while (at < bytes.length) {
        int to = indexOfBreak(bytes, at);
        line++;
        if (!isBlank(bytes, at, to)) {
          reader.read(bytes, at, to, line);
        }
        at = to + 1;
      }
      from += bytes.length;
    }
  }

  /**
   * Parses one line.
   *
   * @param from the position of its first byte
   * @param to the position after its last byte, before the line break
   * @param line its number in the file, counted from 1, for the message
   */
  public HistoryLine parse(byte[] bytes, int from, int to, long line)
      throws HistoryDamagedException {
    try {
      if (isNote(bytes, from, to)) {
        String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
        return new HistoryLine.OfNote(FactJson.read(text, HistoryNote.class));
      }
      return new HistoryLine.OfFact(
          header.lifeboatHistory() == HistoryHeader.VERSION
              ? FactJson.fromBytes(bytes, from, to - from)
              : FactJson.fromVersion1(bytes, from, to - from));
    } catch (MalformedFactException e) {
      throw Utf8.isWellFormed(bytes, from, to - from)
          ? damaged(line, e)
          : damaged(line, 1, FileError.LINE_NOT_UTF_8.of());
    }
  }

  private static boolean isNote(byte[] bytes, int from, int to) {
    return startsWith(bytes, from, to, NOTE)
        || (!startsWith(bytes, from, to, FACT)
            && HistoryText.isNote(new String(bytes, from, to - from, StandardCharsets.UTF_8)));
  }

  /** Whether this line is blank. An editor may have added it. */
  public static boolean isBlank(byte[] bytes, int from, int to) {
    int at = from;
    while (at < to && (bytes[at] == ' ' || bytes[at] == '\t' || bytes[at] == '\r')) {
      at++;
    }
    return at == to;
  }

  /** An exception for damage in this history. */
  public HistoryDamagedException damaged(long line, int column, Phrase message) {
    // Damaged compressed data unpacks to nonsense, and a message about that would hide the cause.
    Phrase cause = file.end() == GzipInput.End.DAMAGED ? FileError.GZIP_DAMAGED.of() : message;
    return new HistoryDamagedException(name, new Damage(line, column, cause));
  }

  private HistoryDamagedException damaged(long line, MalformedFactException cause) {
    HistoryDamagedException damaged = damaged(line, cause.column(), cause.phrase());
    damaged.initCause(cause);
    return damaged;
  }

  /** The position of the next line break, or -1. */
  public static int indexOfBreak(byte[] bytes, int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] == '\n') {
        return i;
      }
    }
    return -1;
  }

  private static boolean startsWith(byte[] bytes, int from, int to, byte[] prefix) {
    return to - from >= prefix.length
        && Arrays.equals(bytes, from, from + prefix.length, prefix, 0, prefix.length);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
