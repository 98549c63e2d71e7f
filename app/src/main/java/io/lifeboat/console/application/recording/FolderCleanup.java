package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the folder of recordings within its limit. It compresses the oldest recordings, and deletes
 * only if that is not enough. Those with notes, a title or a drill, those in use, and unreadable
 * ones are never deleted. Thread-safe.
 */
final class FolderCleanup {
  private static final Logger log = LoggerFactory.getLogger(FolderCleanup.class);
  private static final String DELETED = "deleted.log";
  private static final int DELETED_KEPT = 100;

  private final Recordings recordings;
  private final Path folder;
  private final long mostBytes;
  private final InstantSource clock;
  private final RecordingCompressor compressor;

  FolderCleanup(
      Recordings recordings, long mostBytes, InstantSource clock, RecordingCompressor compressor) {
    this.recordings = recordings;
    this.folder = recordings.folder();
    this.mostBytes = mostBytes;
    this.clock = clock;
    this.compressor = compressor;
  }

  /** Does nothing while another console is cleaning up. */
  void run(List<Path> recordingFiles) {
    List<Path> files = managed(recordingFiles);
    Optional<RecordingLock> lock = RecordingLock.tryCleanup(folder);
    if (lock.isEmpty()) {
      return;
    }
    try (var _ = lock.get()) {
      deleteLeftovers();
      compressOldest(files);
      beyondLimit(files).stream()
          // A stored summary may spare a recording, but only its own lines can condemn it.
          .filter(file -> isExpendable(file, true) && isExpendable(file, false))
          .filter(file -> !RecordingLock.isInUse(folder, file))
          .forEach(this::deleteAndLog);
      recordings.storeSummaries(files);
    }
  }

  /** The console never writes a file named {@code .gz} here, so a user wanted to keep it. */
  private static List<Path> managed(List<Path> files) {
    return files.stream().filter(file -> !Gzip.isAskedFor(file.toString())).toList();
  }

  private void deleteLeftovers() {
    try {
      compressor.deleteLeftovers();
    } catch (IOException e) {
      log.warn("The rest of an interrupted compression cannot be deleted: {}", e.toString());
    }
  }

  private void compressOldest(List<Path> files) {
    long used = size(files);
    Arrivals arrivals = new Arrivals(folder);
    for (Path file : arrivals.oldestFirst(files)) {
      if (used <= mostBytes) {
        return;
      }
      used -= file.toFile().length();
      try {
        if (!RecordingLock.isInUse(folder, file)
            && isCompressible(file)
            && !recordings.summary(file).mayBeInProgress()) {
          compressor.compress(file, arrivals);
        }
      } catch (IOException e) {
        log.warn("{} cannot be compressed: {}", file.getFileName(), e.toString());
      }
      used += file.toFile().length();
    }
  }

  /** A damaged recording stays text, so that it can be repaired in an editor. */
  private boolean isCompressible(Path file) {
    try {
      return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
          && Files.size(file) <= HistoryWriter.DEFAULT_MAX_BYTES
          && !Gzip.isCompressed(file)
          && recordings.summary(file).end() != HistoryEnd.DAMAGED;
    } catch (IOException e) {
      log.debug("{} cannot be read", file.getFileName(), e);
      return false;
    }
  }

  /**
   * The recordings that exceed the limit together with all newer ones, the oldest first. Old
   * recordings that must be kept therefore never cause a newer one to be deleted. Those that are
   * still to be compressed do not count, because they will free most of their space.
   */
  private List<Path> beyondLimit(List<Path> files) {
    if (size(files) <= mostBytes) {
      return List.of();
    }
    List<Path> settled = files.stream().filter(file -> !isCompressible(file)).toList();
    List<Path> beyond = new ArrayList<>();
    long used = 0;
    for (Path file : new Arrivals(folder).oldestFirst(settled).reversed()) {
      used += file.toFile().length();
      if (used > mostBytes) {
        beyond.addFirst(file);
      }
    }
    return List.copyOf(beyond);
  }

  private static long size(List<Path> files) {
    return files.stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /** A warning if the folder exceeds the limit with recordings that are never deleted. */
  Optional<Text> limitWarning(List<Path> recordingFiles) {
    List<Path> files = managed(recordingFiles).stream().filter(Files::exists).toList();
    if (beyondLimit(files).stream().allMatch(file -> isExpendable(file, true))) {
      return Optional.empty();
    }
    return Optional.of(
        Text.of(
            RecordingMsg.OVER_LIMIT,
            RecordingSummary.formatSize(size(files)),
            RecordingSummary.formatSize(mostBytes)));
  }

  private boolean isExpendable(Path file, boolean useStored) {
    try {
      if (!SideNotes.of(file).isEmpty()) {
        return false;
      }
      RecordingSummary old = recordings.summary(file, useStored);
      return !old.hasNotes()
          && old.drill() == null
          && old.end() != HistoryEnd.DAMAGED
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
      recordings.delete(file);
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
    Files.write(folder.resolve(DELETED), lines.subList(from, lines.size()), StandardCharsets.UTF_8);
  }

  /**
   * The recordings that were deleted to free space, one on each line: time, name and size in bytes.
   */
  List<String> deleted() throws IOException {
    try {
      return Files.readAllLines(folder.resolve(DELETED), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      log.debug("Nothing was deleted yet", e);
      return List.of();
    }
  }
}
