package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the recordings of all runs. When a run starts, {@link FolderCleanup} keeps it
 * within {@value #MAX_BYTES} bytes. Thread-safe.
 */
public final class Recordings {
  /** The file extension of recordings. */
  public static final String SUFFIX = ".lifeboat";

  /** The file extensions of recordings, plain and compressed. */
  public static final List<String> SUFFIXES = List.of(SUFFIX, SUFFIX + Gzip.SUFFIX);

  /** 4 GiB: twice the limit of one recording, so the next runs never push out a long one. */
  public static final long MAX_BYTES = 2 * HistoryWriter.DEFAULT_MAX_BYTES;

  private static final Logger log = LoggerFactory.getLogger(Recordings.class);
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd_HH-mm-ss").withZone(ZoneId.systemDefault());

  /** A run writes at least once a second, but a disk may be slow. */
  private static final Duration STILL_FRESH = Duration.ofMinutes(10);

  private final Path folder;
  private final long mostBytes;
  private final long mostBytesEach;
  private final InstantSource clock;
  private final Executor background;
  private final StoredSummaries stored;
  private final Map<Path, CachedContent> known = new ConcurrentHashMap<>();

  private record CachedContent(String stamp, RecordingContent content) {}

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
    this.stored = new StoredSummaries(folder);
  }

  public static boolean hasSuffix(String fileName) {
    return SUFFIXES.stream().anyMatch(fileName::endsWith);
  }

  /** The name of a recording without its extensions, for files that are made from it. */
  public static String stem(Path recording) {
    return Gzip.withoutSuffix(String.valueOf(recording.getFileName())).replace(SUFFIX, "");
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
    Path file = newFile(cluster.config().seed());
    Recorder recorder = Recorder.of(cluster, file, mostBytesEach, this::lock);
    background.execute(() -> {
      cleanup().run(earlier);
      cleanup().limitWarning(earlier).ifPresent(warnings);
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

  /** Whether the file has the name that a run with this seed is given. */
  public static boolean isNamedAfter(Path recording, long seed) {
    return stem(recording).matches(".*_" + seed + "(-\\d+)?");
  }

  private FolderCleanup cleanup() {
    return new FolderCleanup(this, mostBytes, clock, new RecordingCompressor(folder, _ -> {}));
  }

  /** A warning if the folder exceeds the limit with recordings that are never deleted. */
  public Optional<Text> limitWarning() throws IOException {
    return cleanup().limitWarning(files());
  }

  /**
   * The recordings that were deleted to free space, one on each line: time, name and size in bytes.
   */
  public List<String> deleted() throws IOException {
    return cleanup().deleted();
  }

  /** Keeps all consoles from compressing or deleting a recording until the result is closed. */
  public RecordingLock lock(Path recording) {
    try {
      Path file = recording.toRealPath();
      return folder.toRealPath().equals(file.getParent())
          ? RecordingLock.use(folder, file)
          : RecordingLock.NONE;
    } catch (IOException e) {
      log.debug("{} is not in the folder", recording.getFileName(), e);
      return RecordingLock.NONE;
    }
  }

  /** All recordings, latest first. Unreadable ones are included with their problem. */
  public List<RecordingSummary> list() throws IOException {
    return summaries(files(), true);
  }

  /** The same for these files, which may be from anyone, so no stored summary is trusted. */
  public List<RecordingSummary> summaries(List<Path> files) {
    return summaries(files, false);
  }

  private List<RecordingSummary> summaries(List<Path> files, boolean useStored) {
    List<RecordingSummary> found = new ArrayList<>();
    for (Path file : files) {
      try {
        found.add(summary(file, useStored));
      } catch (NoSuchFileException e) {
        log.debug("{} is gone by now", file.getFileName(), e);
      } catch (IOException e) {
        log.warn("Recording {} cannot be read", file.getFileName(), e);
      }
    }
    found.sort(Comparator.comparing(RecordingSummary::name).reversed());
    return found;
  }

  /** The files of all recordings, in any order. */
  public List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(file -> hasSuffix(file.toString())).toList();
    } catch (NoSuchFileException e) {
      log.debug("There is no recording yet", e);
      return List.of();
    }
  }

  /** The summary of one recording, in this folder or elsewhere. */
  public RecordingSummary summary(Path file) throws IOException {
    return summary(file, true);
  }

  RecordingSummary summary(Path file, boolean useStored) throws IOException {
    String stamp = StoredSummaries.stamp(file);
    Optional<RecordingContent> found = useStored ? stored.find(file, stamp) : Optional.empty();
    RecordingContent content = found.isPresent() ? found.get() : read(file, stamp);
    return content.toSummary(file, Files.size(file), notes(file), isFresh(file));
  }

  private RecordingContent read(Path file, String stamp) throws IOException {
    CachedContent before = known.get(file);
    if (before != null && before.stamp.equals(stamp)) {
      return before.content;
    }
    RecordingContent content = SummaryReader.read(file);
    if (!isFresh(file)) {
      known.put(file, new CachedContent(stamp, content));
    }
    return content;
  }

  private boolean isFresh(Path file) throws IOException {
    Instant written = Files.getLastModifiedTime(file).toInstant();
    return written.plus(STILL_FRESH).isAfter(clock.instant());
  }

  /** Stores the summaries that compressed recordings lack. Call this with the cleanup's lock. */
  void storeSummaries(List<Path> files) {
    stored.deleteOrphans();
    for (Path file : files) {
      try {
        if (Gzip.isCompressed(file)) {
          storeSummary(file, StoredSummaries.stamp(file));
        }
      } catch (IOException e) {
        log.warn("The summary of {} cannot be stored: {}", file.getFileName(), e.toString());
      }
    }
  }

  private void storeSummary(Path file, String stamp) throws IOException {
    if (stored.find(file, stamp).isEmpty()) {
      RecordingContent content = read(file, stamp);
      // The reason for damage is a message with arguments of any type, which JSON would not keep.
      if (content.damage() == null) {
        stored.put(file, stamp, content);
      }
    }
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
  }

  /** Deletes it with its notes. */
  public void delete(Path recording) throws IOException {
    Files.deleteIfExists(recording);
    Files.deleteIfExists(SideNotes.fileFor(recording));
    known.remove(recording);
    stored.delete(recording);
  }
}
