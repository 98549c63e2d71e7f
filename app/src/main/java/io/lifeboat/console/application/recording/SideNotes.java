package io.lifeboat.console.application.recording;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Gzip;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Notes about a recording, in a file next to it. The recording itself never changes. A compressed
 * copy carries the notes that it was exported with, which apply until there is such a file.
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
  private static final int MAX_BYTES = Gzip.MAX_ATTACHMENT_BYTES;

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
    String name = String.valueOf(recording.getFileName());
    Path own = recording.resolveSibling(name + SUFFIX);
    // The program gzip renames a recording, but not its notes.
    Path earlier = recording.resolveSibling(Gzip.withoutSuffix(name) + SUFFIX);
    boolean renamed =
        Files.exists(earlier)
            && !Files.exists(own)
            && !Files.exists(recording.resolveSibling(Gzip.withoutSuffix(name)));
    return renamed ? earlier : own;
  }

  /**
   * The notes of this recording; empty when it has none.
   *
   * @throws IOException when the file cannot be read or contains anything else
   */
  public static SideNotes of(Path recording) throws IOException {
    Path file = fileFor(recording);
    try {
      String text = readText(recording, file);
      SideNotes read = text == null ? NONE : MAPPER.readValue(text, SideNotes.class);
      if (read == null || read.lifeboatNotes != VERSION) {
        throw new IOException(file.getFileName() + " is of a version that is not known here");
      }
      return read;
    } catch (JacksonException e) {
      throw new IOException(file.getFileName() + ": " + JsonErrors.describe(e), e);
    } catch (NotTextException | TextTooLongException e) {
      throw new IOException(file.getFileName() + ": " + e.getMessage(), e);
    }
  }

  private static @Nullable String readText(Path recording, Path file) throws IOException {
    try {
      return TextFile.read(file, MAX_BYTES);
    } catch (NoSuchFileException _) {
      byte[] attached = Gzip.attachment(recording);
      return attached.length == 0 ? null : TextFile.decode(attached);
    }
  }

  /** The notes as a compressed copy carries them. */
  byte[] toAttachment() {
    return isEmpty() ? new byte[0] : MAPPER.writeValueAsBytes(this);
  }

  @JsonIgnore
  boolean isEmpty() {
    return title.isEmpty() && notes.isEmpty();
  }

  /**
   * Replaces the whole file, or deletes it when there are no notes, and none in the recording to
   * hide. An unreadable file is renamed first.
   */
  public void save(Path recording) throws IOException {
    Path file = fileFor(recording);
    if (Files.exists(file) && !isReadable(recording)) {
      log.warn("{} cannot be read and is now {}", file, RejectedFile.moveAside(file));
    }
    if (isEmpty() && Gzip.attachment(recording).length == 0) {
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
