package io.lifeboat.console.application.recording;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Keeps what was read from compressed recordings, in one small file each: a checksum, then JSON.
 * The checksum also covers the recording's {@link #stamp} and this build, so one comparison rejects
 * a damaged, stale or copied file, and one from a version that may count differently.
 */
final class StoredSummaries {
  private static final Logger log = LoggerFactory.getLogger(StoredSummaries.class);
  private static final String BUILD = "/io/lifeboat/console/version.properties";
  private static final int MAX_BYTES = 64 * 1024;

  private final Path folder;
  private final Path directory;

  StoredSummaries(Path folder) {
    this.folder = folder;
    this.directory = folder.resolve(".summaries");
  }

  /** Changes when the file is written, moved or replaced, even if it keeps its size and date. */
  static String stamp(Path file) throws IOException {
    return "%s %s %s %s"
        .formatted(
            file.toAbsolutePath(),
            Files.size(file),
            Files.getLastModifiedTime(file),
            Arrivals.copiedAt(file));
  }

  Optional<RecordingContent> find(Path recording, String stamp) {
    Path file = fileFor(recording);
    try {
      String[] lines =
          (Files.isRegularFile(file) ? TextFile.read(file, MAX_BYTES) : "").split("\n", -1);
      if (lines.length == 3 && lines[0].equals(checksum(stamp, lines[1]))) {
        return Optional.ofNullable(
            JsonMappers.ONE_LINE.readValue(lines[1], RecordingContent.class));
      }
    } catch (IOException | JacksonException e) {
      log.debug("The stored summary of {} is not used", recording.getFileName(), e);
    }
    return Optional.empty();
  }

  /** Take the stamp before the content is read, so that a change in between invalidates it. */
  void put(Path recording, String stamp, RecordingContent content) throws IOException {
    if (!Files.isSymbolicLink(directory)) {
      String json = JsonMappers.ONE_LINE.writeValueAsString(content);
      AtomicFile.write(fileFor(recording), checksum(stamp, json) + "\n" + json + "\n");
    }
  }

  void delete(Path recording) throws IOException {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(fileFor(recording));
    }
  }

  /** Deletes those whose recording is gone, and what a kill left. A link could lead anywhere. */
  void deleteOrphans() {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          String name = String.valueOf(file.getFileName()).replaceFirst("\\.summary$", "");
          if (Files.notExists(folder.resolve(name))) {
            Files.deleteIfExists(file);
          }
        }
      } catch (IOException e) {
        log.warn("An old summary cannot be deleted: {}", e.toString());
      }
    }
  }

  private Path fileFor(Path recording) {
    return directory.resolve(recording.getFileName() + ".summary");
  }

  private static String checksum(String stamp, String json) throws IOException {
    try (InputStream build = StoredSummaries.class.getResourceAsStream(BUILD)) {
      if (build == null) {
        throw new IOException("the version of this build is not known");
      }
      return Hashing.sha256()
          .newHasher()
          .putBytes(build.readAllBytes())
          .putString(stamp + "\n" + json, UTF_8)
          .hash()
          .toString();
    }
  }
}
