package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.history.History;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the recordings of all runs. It keeps the newest {@value #MAX_BYTES} bytes. When a
 * run starts, older recordings are deleted, except those with notes, a title or a drill, those of
 * running consoles, and unreadable ones. Deleted recordings are listed. Thread-safe.
 */
public final class Recordings {
  /** The file extension of recordings. */
  public static final String SUFFIX = ".lifeboat";

  /** 4 GiB: twice the limit of one recording, so the next runs never push out a long one. */
  public static final long MAX_BYTES = 2 * HistoryWriter.DEFAULT_MAX_BYTES;

  private static final Logger log = LoggerFactory.getLogger(Recordings.class);
  private static final String DELETED = "deleted.log";
  private static final int DELETED_KEPT = 100;
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd_HH-mm-ss").withZone(ZoneId.systemDefault());

  private final Path folder;
  private final long mostBytes;
  private final long mostBytesEach;
  private final InstantSource clock;
  private final Executor background;
  private final Map<Path, CachedSummary> known = new HashMap<>();

  private record CachedSummary(long bytes, long modifiedMs, RecordingSummary summary) {}

  public Recordings(Path folder) {
    this(
        folder,
        MAX_BYTES,
        HistoryWriter.DEFAULT_MAX_BYTES,
        InstantSource.system(),
        work -> Thread.ofPlatform().daemon().name("recordings-cleanup").start(work));
  }

  Recordings(
      Path folder, long mostBytes, long mostBytesEach, InstantSource clock, Executor background) {
    this.background = background;
    this.folder = folder;
    this.mostBytes = mostBytes;
    this.mostBytesEach = mostBytesEach;
    this.clock = clock;
  }

  public Path folder() {
    return folder;
  }

  /**
   * Records this cluster in a new file.
   *
   * @param warnings receives the {@link #limitWarning} in the background, if there is one
   */
  public Recorder startRecording(Cluster cluster, Consumer<Text> warnings) throws IOException {
    Files.createDirectories(folder);
    List<Path> earlier = files();
    Recorder recorder = Recorder.of(cluster, newFile(cluster.config().seed()), mostBytesEach);
    background.execute(
        () -> {
          deleteOld(earlier);
          limitWarning(earlier).ifPresent(warnings);
        });
    return recorder;
  }

  private Path newFile(long seed) throws IOException {
    String name = NAME.format(clock.instant()) + "_" + seed;
    for (int i = 1; ; i++) {
      try {
        return Files.createFile(folder.resolve(name + (i == 1 ? "" : "-" + i) + SUFFIX));
      } catch (FileAlreadyExistsException e) {
        log.debug("Another run started in the same second", e);
      }
    }
  }

  /**
   * Deletes each recording that exceeds the limit together with all newer ones. Old recordings that
   * must be kept therefore never cause a newer one to be deleted.
   */
  private synchronized void deleteOld(List<Path> earlier) {
    beyondLimit(earlier).reversed().stream().filter(this::isDeletable).forEach(this::deleteAndLog);
  }

  /** The recordings that exceed the limit together with all newer ones, the newest first. */
  private List<Path> beyondLimit(List<Path> files) {
    Map<Path, Instant> arrivals = new HashMap<>();
    files.forEach(file -> arrivals.put(file, arrival(file)));
    List<Path> newestFirst = new ArrayList<>(files);
    newestFirst.sort(
        Comparator.<Path, Instant>comparing(arrivals::get)
            .thenComparing(Comparator.naturalOrder())
            .reversed());
    List<Path> beyond = new ArrayList<>();
    long used = 0;
    for (Path file : newestFirst) {
      used += file.toFile().length();
      if (used > mostBytes) {
        beyond.add(file);
      }
    }
    return beyond;
  }

  /**
   * When a file was last written or copied here. A copy may keep its name and modification time.
   */
  private static Instant arrival(Path file) {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    try {
      FileTime copied = (FileTime) Files.getAttribute(file, unix ? "unix:ctime" : "creationTime");
      return Collections.max(List.of(copied, Files.getLastModifiedTime(file))).toInstant();
    } catch (IOException e) {
      log.debug("{} has no time", file.getFileName(), e);
      return Instant.MIN;
    }
  }

  /** A warning if the folder exceeds the limit with recordings that are never deleted. */
  public Optional<Text> limitWarning() throws IOException {
    return limitWarning(files());
  }

  private Optional<Text> limitWarning(List<Path> files) {
    if (beyondLimit(files).stream().allMatch(this::isDeletable)) {
      return Optional.empty();
    }
    long used = files.stream().mapToLong(file -> file.toFile().length()).sum();
    return Optional.of(
        Text.of(
            RecordingMsg.OVER_LIMIT,
            RecordingSummary.formatSize(used),
            RecordingSummary.formatSize(mostBytes)));
  }

  private boolean isDeletable(Path file) {
    try {
      SideNotes notes = SideNotes.of(file);
      if (!notes.title().isEmpty() || !notes.notes().isEmpty()) {
        return false;
      }
      RecordingSummary old = summary(file);
      return !old.hasNotes()
          && old.drill() == null
          && old.end() != History.End.DAMAGED
          && !old.mayBeInProgress();
    } catch (IOException e) {
      // An unreadable file may be valuable.
      log.warn("{} cannot be read, and is kept: {}", file.getFileName(), e.toString());
      return false;
    }
  }

  private void deleteAndLog(Path file) {
    try {
      long bytes = Files.size(file);
      delete(file);
      log.info(
          "Recording {} was deleted: the newest {} bytes are kept", file.getFileName(), mostBytes);
      logDeletion(file, bytes);
    } catch (IOException e) {
      log.warn("{} cannot be deleted: {}", file.getFileName(), e.toString());
    }
  }

  private void logDeletion(Path file, long bytes) throws IOException {
    List<String> lines = new ArrayList<>(deleted());
    lines.add(clock.instant() + " " + file.getFileName() + " " + bytes);
    int from = Math.max(0, lines.size() - DELETED_KEPT);
    Files.write(
        folder.resolve(DELETED),
        lines.subList(from, lines.size()),
        StandardCharsets.UTF_8,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING);
  }

  /**
   * The recordings that were deleted to free space, one on each line: time, name and size in bytes.
   */
  public List<String> deleted() throws IOException {
    try {
      return Files.readAllLines(folder.resolve(DELETED), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      log.debug("Nothing was deleted yet", e);
      return List.of();
    }
  }

  /** All recordings, latest first. Unreadable ones are included with their problem. */
  public List<RecordingSummary> list() throws IOException {
    return summaries(files());
  }

  /** The same for these files, which may be anywhere. */
  public List<RecordingSummary> summaries(List<Path> files) {
    List<RecordingSummary> found = new ArrayList<>();
    for (Path file : files) {
      try {
        found.add(summary(file));
      } catch (NoSuchFileException e) {
        log.debug("{} is gone by now", file.getFileName(), e);
      } catch (IOException e) {
        log.warn("Recording {} cannot be read", file.getFileName(), e);
      }
    }
    found.sort(Comparator.comparing(RecordingSummary::name).reversed());
    return found;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(file -> file.toString().endsWith(SUFFIX)).toList();
    } catch (NoSuchFileException e) {
      log.debug("There is no recording yet", e);
      return List.of();
    }
  }

  /** The summary of one recording, in this folder or elsewhere. */
  public RecordingSummary summary(Path file) throws IOException {
    long bytes = Files.size(file);
    long modified = Files.getLastModifiedTime(file).toMillis();
    synchronized (known) {
      CachedSummary before = known.get(file);
      if (before != null && before.bytes == bytes && before.modifiedMs == modified) {
        return before.summary;
      }
    }
    RecordingSummary summary = SummaryReader.of(file, notes(file), clock);
    synchronized (known) {
      if (!summary.fresh()) {
        known.put(file, new CachedSummary(bytes, modified, summary));
      }
    }
    return summary;
  }

  private static SideNotes notes(Path file) {
    try {
      return SideNotes.of(file);
    } catch (IOException e) {
      log.warn("The notes next to {} cannot be read: {}", file.getFileName(), e.getMessage());
      return SideNotes.NONE;
    }
  }

  /** Sets its title. An empty one removes it. */
  public void setTitle(Path recording, String title) throws IOException {
    SideNotes.of(recording).withTitle(title).save(recording);
    evictSummary(recording);
  }

  /** Copies it with its notes to a new file. */
  public void export(Path recording, Path to) throws IOException {
    Path notes = SideNotes.fileFor(recording);
    Path copied = SideNotes.fileFor(to);
    if (Files.exists(notes) && Files.exists(copied)) {
      throw new FileAlreadyExistsException(copied.toString());
    }
    Files.copy(recording, to);
    if (Files.exists(notes)) {
      Files.copy(notes, copied);
    }
  }

  /** Deletes it with its notes. */
  public void delete(Path recording) throws IOException {
    Files.deleteIfExists(recording);
    Files.deleteIfExists(SideNotes.fileFor(recording));
    evictSummary(recording);
  }

  private void evictSummary(Path recording) {
    synchronized (known) {
      known.remove(recording);
    }
  }
}
