package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.GzipInput;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises histories that other programs saved: in gzip, in UTF-16, with fields in another order,
 * with spaces, with other line ends, or without the last line break.
 */
final class HistoryText {
  private static final Pattern HEADER =
      Pattern.compile(
          "\\s*\\{\\s*\"(?:lifeboatHistory\"|startedAt\".*\"lifeboatHistory\")\\s*:.*",
          Pattern.DOTALL);
  private static final Pattern CLOSING =
      Pattern.compile(
          "\\s*\\{(?=.*\"note\"\\s*:\\s*\"closed\")(?!.*\"fact\").*}\\s*", Pattern.DOTALL);
  private static final Pattern ONLY_RETURNS = Pattern.compile("[^\\r\\n]*\\r+\\{");
  private static final int HEAD_BYTES = 4_096;

  private HistoryText() {}

  /**
   * The file in UTF-8 with line feeds. A file in UTF-16, or with only carriage returns between its
   * lines, is converted to a temporary file, which is deleted when it is closed.
   *
   * @param mostUnpacked the limit for the content of a compressed file
   */
  static HistoryBytes open(Path file, long mostUnpacked) throws IOException {
    HistoryBytes bytes = new HistoryBytes.OfFile(FileChannel.open(file, StandardOpenOption.READ));
    try {
      if (Gzip.isCompressed(bytes.read(0, 2))) {
        bytes = new UnpackedBytes(bytes, mostUnpacked);
      }
      byte[] head = bytes.read(0, HEAD_BYTES);
      Charset saved = TextFile.detectUtf16(head);
      String start = new String(head, saved == null ? StandardCharsets.ISO_8859_1 : saved);
      boolean onlyReturns = ONLY_RETURNS.matcher(start).lookingAt();
      if (saved == null && !onlyReturns) {
        return bytes;
      }
      try (HistoryBytes original = bytes) {
        return copyAsUtf8(original, saved, onlyReturns);
      }
    } catch (IOException e) {
      bytes.close();
      throw e;
    }
  }

  /**
   * @param utf16 the encoding, or null to copy the bytes
   */
  private static HistoryBytes copyAsUtf8(
      HistoryBytes from, @Nullable Charset utf16, boolean onlyReturns) throws IOException {
    FileChannel copy = HistoryBytes.temporaryFile();
    try {
      Charset read = utf16 == null ? StandardCharsets.ISO_8859_1 : utf16;
      Charset written = utf16 == null ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
      // Compressed data may stop inside a character, which the tape reports with its cause.
      Reader in =
          from.end() == GzipInput.End.WHOLE
              ? new InputStreamReader(from.stream(), read.newDecoder())
              : new InputStreamReader(from.stream(), read);
      Writer out = new OutputStreamWriter(Channels.newOutputStream(copy), written);
      char[] piece = new char[HEAD_BYTES];
      for (int got = in.read(piece); got >= 0; got = in.read(piece)) {
        String text = new String(piece, 0, got);
        out.write(onlyReturns ? text.replace('\r', '\n') : text);
      }
      out.flush();
      return new HistoryBytes.OfFile(copy, from.end());
    } catch (IOException e) {
      copy.close();
      throw e;
    }
  }

  static boolean isHeader(String line) {
    return HEADER.matcher(line).matches();
  }

  /** Whether a line is a note. Used for lines that are not in the writer's own format. */
  static boolean isNote(String line) {
    return line.contains("\"note\"") && !line.contains("\"fact\"");
  }

  /** Whether the rest of a file is its closing line without the line break. */
  static boolean isClosingLine(String rest) {
    return CLOSING.matcher(rest).matches();
  }
}
