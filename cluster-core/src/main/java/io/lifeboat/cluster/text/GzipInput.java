package io.lifeboat.cluster.text;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks gzip (RFC 1952) as far as it can be read, and then reports how it ended. Not thread-safe.
 *
 * <p>No library does that. The JDK's stream hides the header's extra field. That of Commons
 * Compress shows it, but throws the same exception for damaged data and for a failing disk, and
 * rejects padding. Both drop the last bytes before damage, so the size would depend on the reader's
 * buffer.
 */
public final class GzipInput extends InputStream {
  /** How the compressed data ends. */
  public enum End {
    WHOLE,
    CUT_SHORT,
    /** The damage may be anywhere before the end, because the checksum comes last. */
    DAMAGED
  }

  private static final int PIECE = 64 * 1024;

  /** Only one byte or a few, repeated, compress like this. Identical lines stay well below. */
  private static final int MAX_RATIO = 500;

  private static final long RATIO_FROM_BYTES = 64L << 20;
  private static final int HAS_HEADER_CRC = 2;
  private static final int HAS_EXTRA = 4;
  private static final int HAS_NAME = 8;
  private static final int HAS_COMMENT = 16;

  private final InputStream source;
  private final ByteBuffer packed = ByteBuffer.allocate(PIECE).limit(0);
  private final Inflater inflater = new Inflater(true);
  private final CRC32 checksum = new CRC32();
  private final ByteArrayOutputStream attachment = new ByteArrayOutputStream();
  private long packedBytes;
  private boolean inMember;
  private boolean afterMember;
  private @Nullable End end;

  /** Closing it closes the source. */
  public GzipInput(InputStream source) {
    this.source = source;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    if (most == 0) {
      return 0;
    }
    try {
      while (end == null) {
        if (!inMember) {
          readHeader();
        } else if (inflater.finished()) {
          readTrailer();
        } else {
          int got = inflate(into, from, most);
          if (got > 0) {
            return got;
          }
        }
      }
    } catch (EOFException _) {
      end = End.CUT_SHORT;
    } catch (ZipException _) {
      end = End.DAMAGED;
    }
    return -1;
  }

  /**
   * Reads to the end without keeping anything, and returns the number of bytes.
   *
   * @throws ExplainedIOException as soon as there are more than the limit, or it is clear that the
   *     file is a decompression bomb
   */
  public long measure(long mostBytes) throws IOException {
    byte[] piece = new byte[PIECE];
    long size = 0;
    for (int got = read(piece); got >= 0; got = read(piece)) {
      size += got;
      if (size > mostBytes) {
        throw new ExplainedIOException(FileError.GZIP_TOO_LARGE.of(mostBytes >> 20));
      }
      if (size > RATIO_FROM_BYTES && size / MAX_RATIO > packedBytes) {
        throw new ExplainedIOException(FileError.GZIP_BOMB.of(MAX_RATIO));
      }
    }
    return size;
  }

  /** Call this after the last byte was read. */
  public End end() {
    return Objects.requireNonNull(end);
  }

  /** The attachment, which is complete once the first byte was read. */
  byte[] attachment() {
    return attachment.toByteArray();
  }

  private int inflate(byte[] into, int from, int most) throws IOException {
    long before = inflater.getBytesWritten();
    try {
      inflater.setInput(packed);
      int got = inflater.inflate(into, from, most);
      checksum.update(into, from, got);
      if (got == 0 && !inflater.finished() && !fill()) {
        throw new EOFException();
      }
      return got;
    } catch (DataFormatException _) {
      end = End.DAMAGED;
      return (int) (inflater.getBytesWritten() - before);
    }
  }

  private void readHeader() throws IOException {
    // Tapes and some transfers pad a file with zeros.
    while (afterMember && fill() && packed.get(packed.position()) == 0) {
      packed.get();
    }
    if (afterMember && !fill()) {
      end = End.WHOLE;
      return;
    }
    require(number(2) == Gzip.MAGIC && number(1) == Deflater.DEFLATED);
    long flags = number(1);
    number(6); // the time and the system
    if ((flags & HAS_EXTRA) != 0) {
      readExtra((int) number(2));
    }
    skipText((flags & HAS_NAME) != 0);
    skipText((flags & HAS_COMMENT) != 0);
    number((flags & HAS_HEADER_CRC) != 0 ? 2 : 0);
    inflater.reset();
    checksum.reset();
    inMember = true;
  }

  private void readExtra(int length) throws IOException {
    byte[] extra = new byte[length];
    for (int i = 0; i < length; i++) {
      extra[i] = (byte) number(1);
    }
    if (length >= Gzip.FIELD_HEADER_BYTES
        && new String(extra, 0, 2, StandardCharsets.ISO_8859_1).equals(Gzip.FIELD_NAME)
        && attachment.size() <= Gzip.MAX_ATTACHMENT_BYTES) {
      attachment.write(extra, Gzip.FIELD_HEADER_BYTES, length - Gzip.FIELD_HEADER_BYTES);
    }
  }

  private void skipText(boolean isPresent) throws IOException {
    boolean more = isPresent;
    while (more) {
      more = number(1) != 0;
    }
  }

  private void readTrailer() throws IOException {
    require(number(4) == checksum.getValue());
    require(number(4) == (inflater.getBytesWritten() & 0xFFFF_FFFFL));
    inMember = false;
    afterMember = true;
  }

  /** Reads a number whose lowest byte comes first. */
  private long number(int bytes) throws IOException {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      if (!fill()) {
        throw new EOFException();
      }
      value |= (packed.get() & 0xFFL) << (8 * i);
    }
    return value;
  }

  /** Returns whether a compressed byte is left. */
  private boolean fill() throws IOException {
    if (!packed.hasRemaining()) {
      packed.position(0).limit(Math.max(0, source.read(packed.array())));
      packedBytes += packed.remaining();
    }
    return packed.hasRemaining();
  }

  private static void require(boolean isValid) throws ZipException {
    if (!isValid) {
      throw new ZipException();
    }
  }

  @Override
  public void close() throws IOException {
    inflater.end();
    source.close();
  }
}
