package io.lifeboat.cluster.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads text files: UTF-8 with or without a byte order mark, and UTF-16 with one, as editors on
 * Windows write it. Any other encoding is refused with the location, because a wrong guess would
 * change the text.
 */
public final class TextFile {
  private static final char REPLACEMENT = 0xFFFD;
  private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
  private static final byte[] UTF_16BE_MARK = {(byte) 0xFE, (byte) 0xFF};
  private static final byte[] UTF_16LE_MARK = {(byte) 0xFF, (byte) 0xFE};

  private TextFile() {}

  /**
   * Reads a whole file.
   *
   * @param mostBytes the maximum length
   * @throws NotTextException when it is in another encoding
   * @throws TextTooLongException when it is longer
   */
  public static String read(Path file, int mostBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, mostBytes);
    }
  }

  /** Reads a whole stream, under the same conditions. */
  public static String read(InputStream in, int mostBytes) throws IOException {
    byte[] bytes = in.readNBytes(mostBytes + 1);
    if (bytes.length > mostBytes) {
      throw new TextTooLongException(mostBytes);
    }
    return decode(bytes);
  }

  /** Decodes these bytes, without a byte order mark. */
  public static String decode(byte[] bytes) throws NotTextException {
    Charset marked = detectUtf16(bytes);
    if (marked != null) {
      return decode(bytes, UTF_16BE_MARK.length, marked);
    }
    return decode(bytes, bomLength(bytes), StandardCharsets.UTF_8);
  }

  /** The length of a UTF-8 byte order mark at the start: three or none. */
  public static int bomLength(byte[] bytes) {
    return startsWith(bytes, UTF_8_MARK) ? UTF_8_MARK.length : 0;
  }

  /**
   * The kind of UTF-16 that a byte order mark at the start stands for, or null; a mark without text
   * after it does not count.
   */
  public static @Nullable Charset detectUtf16(byte[] bytes) {
    if (bytes.length < 4) {
      return null;
    }
    if (startsWith(bytes, UTF_16BE_MARK)) {
      return StandardCharsets.UTF_16BE;
    }
    // The mark of UTF-32 starts in the same way, followed by two zeros.
    boolean isUtf32 = bytes[2] == 0 && bytes[3] == 0;
    return startsWith(bytes, UTF_16LE_MARK) && !isUtf32 ? StandardCharsets.UTF_16LE : null;
  }

  private static boolean startsWith(byte[] bytes, byte[] mark) {
    return bytes.length >= mark.length
        && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
  }

  private static String decode(byte[] bytes, int from, Charset charset) throws NotTextException {
    // The strict decoder needs three times the memory, so it runs only if the text is suspect.
    String lenient = new String(bytes, from, bytes.length - from, charset);
    if (lenient.indexOf(REPLACEMENT) < 0 && lenient.indexOf('\0') < 0) {
      return lenient;
    }
    CharsetDecoder decoder = charset.newDecoder();
    CharBuffer text = CharBuffer.allocate(bytes.length - from);
    CoderResult result =
        decoder.decode(ByteBuffer.wrap(bytes, from, bytes.length - from), text, true);
    text.flip();
    String decoded = text.toString();
    // UTF-16 without a mark contains many zeros, which no other text has.
    int zero = decoded.indexOf('\0');
    if (result.isError() || zero >= 0) {
      throw notTextError(decoded.substring(0, zero >= 0 ? zero : decoded.length()));
    }
    return decoded;
  }

  private static NotTextException notTextError(String before) {
    int line = 1 + (int) before.chars().filter(each -> each == '\n').count();
    return new NotTextException(line, before.length() - before.lastIndexOf('\n'));
  }
}
