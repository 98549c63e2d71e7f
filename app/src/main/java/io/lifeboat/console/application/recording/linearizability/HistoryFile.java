package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.GzipInput;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads client operations from a file in any supported format. */
public final class HistoryFile {
  private static final long MAX_BYTES = 512L * 1024 * 1024;
  private static final int HEAD_BYTES = 512;
  private static final Pattern RECORDING =
      Pattern.compile("\\s*\\{\\s*\"(?:lifeboatHistory|startedAt)\"\\s*:");
  private static final Pattern LONE_RETURN = Pattern.compile("\\r(?!\\n)");

  private HistoryFile() {}

  /**
   * Reads a Lifeboat recording, operations in EDN or JSON, or Jepsen's log. Each may be in gzip.
   *
   * @throws HistoryFormatException with the position, if the file contains anything else
   */
  public static ClientHistory read(Path file, HistoryOptions options)
      throws IOException, HistoryFormatException {
    // A pipe can be read only once.
    if (Files.isRegularFile(file) && hasRecordingHeader(file)) {
      return RecordedOperations.read(file);
    }
    if (Files.size(file) > MAX_BYTES) {
      throw new HistoryFormatException(
          1, 1, Text.of(LinearizabilityMsg.MISTAKE_TOO_LARGE, MAX_BYTES / 1024 / 1024));
    }
    byte[] bytes = Files.readAllBytes(file);
    return parse(Gzip.isCompressed(bytes) ? unpack(bytes) : bytes, options);
  }

  /** Measures first, so that a file above the limit takes no memory. */
  private static byte[] unpack(byte[] packed) throws IOException {
    try (GzipInput measured = new GzipInput(new ByteArrayInputStream(packed));
        GzipInput in = new GzipInput(new ByteArrayInputStream(packed))) {
      long size = measured.measure(MAX_BYTES);
      return switch (measured.end()) {
        case CUT_SHORT -> throw new ExplainedIOException(FileError.GZIP_CUT_SHORT.of());
        case DAMAGED -> throw new ExplainedIOException(FileError.GZIP_DAMAGED.of());
        case WHOLE -> {
          byte[] bytes = new byte[(int) size];
          in.readNBytes(bytes, 0, bytes.length);
          yield bytes;
        }
      };
    }
  }

  private static boolean hasRecordingHeader(Path file) throws IOException {
    try (var in = Gzip.open(file)) {
      return RECORDING.matcher(TextFile.decodeLeniently(in.readNBytes(HEAD_BYTES))).lookingAt();
    }
  }

  static ClientHistory parse(byte[] bytes, HistoryOptions options) throws HistoryFormatException {
    List<ClientEvent> events = HistoryScanner.events(decode(bytes));
    if (events.stream().allMatch(ClientEvent::isFault)) {
      throw new HistoryFormatException(1, 1, Text.of(LinearizabilityMsg.MISTAKE_NONE));
    }
    return EventPairs.toHistory(events, options);
  }

  private static String decode(byte[] bytes) throws HistoryFormatException {
    try {
      String text = TextFile.decode(bytes);
      return text.indexOf('\r') < 0 ? text : LONE_RETURN.matcher(text).replaceAll("\n");
    } catch (NotTextException e) {
      HistoryFormatException mistake =
          new HistoryFormatException(
              e.line(), e.column(), Text.of(LinearizabilityMsg.MISTAKE_NOT_TEXT));
      mistake.initCause(e);
      throw mistake;
    }
  }
}
