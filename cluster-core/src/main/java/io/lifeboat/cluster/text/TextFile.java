package io.lifeboat.cluster.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads text files: UTF-8 with or without a byte order mark, and UTF-16 with one, as editors on
 * Windows write it. Any other encoding is refused with the location, because a wrong guess would
 * change the text.
 */
public final class TextFile {
  private static final char REPLACEMENT = 0xFFFD;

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
    Encoding encoding = Encoding.of(bytes);
    // The strict decoder needs three times the memory, so it runs only if the text is suspect.
    String lenient = encoding.decode(bytes);
    if (lenient.indexOf(REPLACEMENT) < 0 && lenient.indexOf('\0') < 0) {
      return lenient;
    }
    ByteBuffer content = ByteBuffer.wrap(bytes).position(encoding.markBytes);
    CharBuffer text = CharBuffer.allocate(content.remaining());
    CoderResult result = encoding.charset.newDecoder().decode(content, text, true);
    String decoded = text.flip().toString();
    // UTF-16 without a mark contains many zeros, which no other text has.
    int zero = decoded.indexOf('\0');
    if (result.isError() || zero >= 0) {
      throw notTextError(decoded.substring(0, zero >= 0 ? zero : decoded.length()));
    }
    return decoded;
  }

  /** The same for the start of a file, which may end inside a character or be no text at all. */
  public static String decodeLeniently(byte[] bytes) {
    return Encoding.of(bytes).decode(bytes);
  }

  private record Encoding(Charset charset, int markBytes) {
    static Encoding of(byte[] bytes) {
      try (BOMInputStream in =
          BOMInputStream.builder()
              .setByteArray(bytes)
              .setByteOrderMarks(
                  ByteOrderMark.UTF_8, ByteOrderMark.UTF_16BE, ByteOrderMark.UTF_16LE)
              .get()) {
        // Two bytes alone are too little to tell UTF-16 from binary data.
        return bytes.length > 2 && in.hasBOM()
            ? new Encoding(Charset.forName(in.getBOMCharsetName()), in.getBOM().length())
            : new Encoding(StandardCharsets.UTF_8, 0);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    String decode(byte[] bytes) {
      return new String(bytes, markBytes, bytes.length - markBytes, charset);
    }
  }

  private static NotTextException notTextError(String before) {
    int line = 1 + (int) before.chars().filter(each -> each == '\n').count();
    return new NotTextException(line, before.length() - before.lastIndexOf('\n'));
  }
}
