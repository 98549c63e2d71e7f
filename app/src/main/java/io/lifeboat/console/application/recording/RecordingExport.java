package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.GzipInput;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Copies a recording with its notes. It never replaces a file. */
public final class RecordingExport {
  private RecordingExport() {}

  /** The name of a copy that is one small file. */
  public static String suggestName(Path recording) {
    return Recordings.stem(recording) + Recordings.SUFFIX + Gzip.SUFFIX;
  }

  /**
   * A copy whose name ends in {@code .gz} is compressed and contains the notes. Any other copy is
   * text, with the notes in a file next to it.
   *
   * @return the message for the user
   */
  public static Text write(Path recording, Path to) throws IOException {
    boolean compress = Gzip.isAskedFor(to.toString());
    Path notesFile = SideNotes.fileFor(recording);
    Path copiedFile = SideNotes.fileFor(to);
    boolean copiesFile = !compress && Files.exists(notesFile);
    SideNotes notes = copiesFile ? SideNotes.NONE : SideNotes.of(recording);
    if ((copiesFile || !notes.isEmpty()) && Files.exists(copiedFile)) {
      throw new FileAlreadyExistsException(copiedFile.toString());
    }
    requireReadableCopy(recording, compress);
    OutputStream out = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW);
    try (out;
        InputStream in = Gzip.open(recording)) {
      if (compress) {
        Gzip.write(in, notes.toAttachment(), out);
      } else {
        in.transferTo(out);
      }
    } catch (IOException e) {
      Files.deleteIfExists(to);
      throw e;
    }
    if (copiesFile) {
      Files.copy(notesFile, copiedFile);
    } else if (!compress && !notes.isEmpty()) {
      notes.save(to);
    }
    return compress
        ? Text.of(
            RecordingMsg.EXPORTED_COMPRESSED,
            to.toString(),
            RecordingSummary.formatSize(Files.size(to)))
        : Text.of(RecordingMsg.EXPORTED, to.toString());
  }

  /** A copy of damaged compressed data would look intact, and a copy above the limit not open. */
  private static void requireReadableCopy(Path recording, boolean compress) throws IOException {
    long most = HistoryWriter.DEFAULT_MAX_BYTES;
    if (Gzip.isCompressed(recording)) {
      try (GzipInput in = new GzipInput(Files.newInputStream(recording))) {
        in.measure(most);
        if (in.end() == GzipInput.End.DAMAGED) {
          throw new ExplainedIOException(FileError.GZIP_DAMAGED.of());
        }
      }
    } else if (compress && Files.size(recording) > most) {
      throw new ExplainedIOException(FileError.GZIP_TOO_LARGE.of(most >> 20));
    }
  }
}
