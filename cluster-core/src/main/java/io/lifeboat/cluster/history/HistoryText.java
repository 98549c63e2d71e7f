package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises histories that other programs saved: in UTF-16, with fields in another order, with
 * spaces, with other line ends, or without the last line break.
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
   */
  static FileChannel open(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
    try {
      ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
      int got = channel.read(head, 0);
      Charset saved = got < 4 ? null : TextFile.detectUtf16(head.array());
      String start = new String(head.array(), saved == null ? StandardCharsets.ISO_8859_1 : saved);
      boolean onlyReturns = ONLY_RETURNS.matcher(start).lookingAt();
      if (saved == null && !onlyReturns) {
        return channel;
      }
      try (channel) {
        return copyAsUtf8(channel, saved, onlyReturns);
      }
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * @param utf16 the encoding, or null to copy the bytes
   */
  private static FileChannel copyAsUtf8(
      FileChannel from, @Nullable Charset utf16, boolean onlyReturns) throws IOException {
    FileChannel copy =
        FileChannel.open(
            Files.createTempFile("lifeboat-converted-", ".jsonl"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    try {
      Charset read = utf16 == null ? StandardCharsets.ISO_8859_1 : utf16;
      Charset written = utf16 == null ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
      Reader in = Channels.newReader(from, read.newDecoder(), -1);
      Writer out = new OutputStreamWriter(Channels.newOutputStream(copy), written);
      char[] piece = new char[HEAD_BYTES];
      for (int got = in.read(piece); got >= 0; got = in.read(piece)) {
        String text = new String(piece, 0, got);
        out.write(onlyReturns ? text.replace('\r', '\n') : text);
      }
      out.flush();
      return copy.position(0);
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
