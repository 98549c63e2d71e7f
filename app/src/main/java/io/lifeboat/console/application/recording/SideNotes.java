package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonErrors;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Notes about a recording, in a file next to it. The recording itself never changes.
 *
 * @param lifeboatNotes the version of the format; this is version {@value #VERSION}
 * @param title may be empty
 * @param notes sorted by time
 */
public record SideNotes(int lifeboatNotes, String title, List<SideNote> notes) {
  public static final int VERSION = 1;
  public static final SideNotes NONE = new SideNotes(VERSION, "", List.of());

  private static final Logger log = LoggerFactory.getLogger(SideNotes.class);
  private static final String SUFFIX = ".notes.json";
  private static final int MAX_NOTES = 10_000;
  private static final int MAX_BYTES = 16 * 1024 * 1024;

  private static final JsonMapper MAPPER =
      JsonMappers.strict(MAX_BYTES).enable(SerializationFeature.INDENT_OUTPUT).build();

  public SideNotes {
    notes = notes.stream().sorted(Comparator.comparingLong(SideNote::atMicros)).toList();
  }

  /**
   * A note about a moment.
   *
   * @param bookmark whether the user wants to return to this moment
   */
  public record SideNote(long atMicros, String text, boolean bookmark) {}

  /** The file for the notes of this recording. */
  public static Path fileFor(Path recording) {
    return recording.resolveSibling(recording.getFileName() + SUFFIX);
  }

  /**
   * The notes of this recording; empty when there is no file.
   *
   * @throws IOException when the file cannot be read or contains anything else
   */
  public static SideNotes of(Path recording) throws IOException {
    Path file = fileFor(recording);
    try {
      SideNotes read = MAPPER.readValue(TextFile.read(file, MAX_BYTES), SideNotes.class);
      if (read == null || read.lifeboatNotes != VERSION) {
        throw new IOException(file.getFileName() + " is of a version that is not known here");
      }
      return read;
    } catch (NoSuchFileException e) {
      return NONE;
    } catch (JacksonException e) {
      throw new IOException(file.getFileName() + ": " + JsonErrors.describe(e), e);
    } catch (NotTextException | TextTooLongException e) {
      throw new IOException(file.getFileName() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Replaces the whole file, or deletes it when there are no notes. An unreadable file is renamed
   * first.
   */
  public void save(Path recording) throws IOException {
    Path file = fileFor(recording);
    if (!isReadable(recording)) {
      log.warn("{} cannot be read and is now {}", file, RejectedFile.moveAside(file));
    }
    if (title.isEmpty() && notes.isEmpty()) {
      Files.deleteIfExists(file);
      return;
    }
    Path next = file.resolveSibling(file.getFileName() + ".part");
    Files.writeString(next, MAPPER.writeValueAsString(this) + "\n");
    AtomicFile.move(next, file);
  }

  /** Whether there are no notes, or all of them can be read. */
  private static boolean isReadable(Path recording) {
    try {
      return of(recording) != null;
    } catch (IOException e) {
      log.debug("Unreadable notes", e);
      return false;
    }
  }

  public SideNotes withTitle(String given) {
    return new SideNotes(lifeboatNotes, given.strip(), notes);
  }

  /** Adds a note. If there are too many, the first one is removed. */
  public SideNotes plus(SideNote note) {
    List<SideNote> all = new ArrayList<>(notes);
    if (all.size() >= MAX_NOTES) {
      all.removeFirst();
    }
    all.add(note);
    return new SideNotes(lifeboatNotes, title, all);
  }

  public long bookmarkCount() {
    return notes.stream().filter(SideNote::bookmark).count();
  }

  /** Why {@link #of} failed, in the user's language and without the name of the file. */
  public static Text describeError(IOException e) {
    return switch (e.getCause()) {
      case JacksonException json ->
          FileErrorText.of(PlainLine.abbreviate(JsonErrors.describe(json)));
      case NotTextException _ -> FileErrorText.of(FileError.UTF_8.of());
      case IOException cause -> FileErrorText.of(cause);
      case null, default -> FileErrorText.of(e);
    };
  }
}
