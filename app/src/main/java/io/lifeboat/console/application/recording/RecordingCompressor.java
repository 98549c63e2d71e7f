package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.GzipInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.function.Consumer;

/**
 * Compresses a recording under its own name. One atomic rename replaces it, so after a kill it is
 * whole in one form or the other, and its notes and all references to it stay valid.
 *
 * @param steps lets tests look at the folder as a kill would leave it
 */
record RecordingCompressor(Path folder, Consumer<Step> steps) {
  private static final String PART_PREFIX = ".compressing-";
  private static final String PART_SUFFIX = ".part";

  /** The points between the changes on the disk. */
  enum Step {
    CREATED,
    WRITTEN,
    LOGGED,
    REPLACED
  }

  /** Leaves the recording as it is if it is changed, deleted or opened in the meantime. */
  void compress(Path recording, Arrivals arrivals) throws IOException {
    long bytes = Files.size(recording);
    FileTime modified = Files.getLastModifiedTime(recording);
    Path part = Files.createTempFile(folder, PART_PREFIX, PART_SUFFIX);
    try {
      steps.accept(Step.CREATED);
      write(recording, part);
      steps.accept(Step.WRITTEN);
      verify(part, bytes);
      Files.setLastModifiedTime(part, modified);
      copyPermissions(recording, part);
      arrivals.keep(recording, Files.size(part));
      steps.accept(Step.LOGGED);
      if (Files.size(recording) == bytes
          && Files.getLastModifiedTime(recording).equals(modified)
          && !RecordingLock.isInUse(folder, recording)) {
        Files.move(part, recording, StandardCopyOption.ATOMIC_MOVE);
        steps.accept(Step.REPLACED);
      }
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Flushes, because after a power failure the rename could otherwise outlast the content. */
  private static void write(Path recording, Path part) throws IOException {
    try (InputStream in = Files.newInputStream(recording);
        FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE)) {
      Gzip.write(in, new byte[0], Channels.newOutputStream(out));
      out.force(true);
    }
  }

  private static void verify(Path part, long bytes) throws IOException {
    try (GzipInput in = new GzipInput(Files.newInputStream(part))) {
      if (in.measure(Long.MAX_VALUE) != bytes || in.end() != GzipInput.End.WHOLE) {
        throw new ExplainedIOException(FileError.FILE_CHANGED.of());
      }
    }
  }

  private static void copyPermissions(Path from, Path to) throws IOException {
    if (Files.getFileAttributeView(from, PosixFileAttributeView.class) != null) {
      Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
    }
  }

  /** Deletes what a killed console left. Call this with the lock for the cleanup. */
  void deleteLeftovers() throws IOException {
    try (DirectoryStream<Path> parts =
        Files.newDirectoryStream(folder, PART_PREFIX + "*" + PART_SUFFIX)) {
      for (Path part : parts) {
        Files.deleteIfExists(part);
      }
    }
  }
}
