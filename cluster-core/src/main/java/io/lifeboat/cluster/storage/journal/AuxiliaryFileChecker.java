package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Checks the files next to a node's log for which the engine stores no checksum: snapshots, term
 * and vote, and the configuration. They are checked for impossible values and compared with stored
 * checksums.
 */
final class AuxiliaryFileChecker {
  private final NodeFiles files;
  private final @Nullable StoredChecksums checksums;
  private final FindingCollector findings;
  private final boolean running;
  private long snapshotIndex;

  AuxiliaryFileChecker(
      NodeFiles files,
      @Nullable StoredChecksums checksums,
      FindingCollector findings,
      boolean running) {
    this.files = files;
    this.checksums = checksums;
    this.findings = findings;
    this.running = running;
  }

  /**
   * @param lastTerm the last term in the log, null when it is not known
   * @param hasEntries whether the log has entries, so that the node must have reached a term
   */
  void check(@Nullable Long lastTerm, boolean hasEntries) throws IOException {
    for (NodeFiles.NumberedFile snapshot : files.snapshots()) {
      checkSnapshot(snapshot);
    }
    checkVote(lastTerm, hasEntries);
    checkConfiguration();
    if (checksums != null && checksums.stopped()) {
      reportMissingFiles(checksums);
    }
  }

  /** The highest index that an intact and complete snapshot covers; 0 when there is none. */
  long snapshotIndex() {
    return snapshotIndex;
  }

  private void checkSnapshot(NodeFiles.NumberedFile numberedFile) throws IOException {
    CheckedFile file = new CheckedFile(FilePart.SNAPSHOT, numberedFile.file());
    SnapshotHeader header = SnapshotHeader.read(numberedFile.file());
    if (file.reportIfChanged(FindingKind.BAD_SNAPSHOT)) {
      return;
    }
    if (header == null && SnapshotHeader.wasNeverWritten(numberedFile.file())) {
      // A full disk leaves such files. The engine deletes them when it starts.
      if (!running) {
        file.report(FindingKind.INCOMPLETE_SNAPSHOT, "too short", "complete");
      }
    } else if (header == null || header.isInvalidFor(numberedFile.number())) {
      String found = header == null ? "too short" : header.describe();
      file.report(FindingKind.BAD_SNAPSHOT, found, "version 1, index " + numberedFile.number());
    } else if (!header.complete()) {
      if (!running) {
        file.report(FindingKind.INCOMPLETE_SNAPSHOT, header.describe(), "complete");
      }
    } else if (!SnapshotImage.read(numberedFile.file()).isIntact()) {
      file.report(FindingKind.BAD_SNAPSHOT, "not as it was written", "a valid checksum");
    } else {
      snapshotIndex = Math.max(snapshotIndex, header.index());
    }
  }

  private void checkVote(@Nullable Long lastTerm, boolean hasEntries) throws IOException {
    TermFiles kept = TermFiles.read(files);
    CheckedFile meta = new CheckedFile(FilePart.VOTE, files.metaFile());
    CheckedFile own = new CheckedFile(FilePart.VOTE, files.promiseFile());
    if (kept.promiseIsDamaged()) {
      own.report(FindingKind.BAD_VOTE, "not as it was written", "a valid checksum");
    }
    if (!meta.reportIfChanged(FindingKind.BAD_VOTE)) {
      checkTerm(meta, kept, lastTerm, hasEntries);
    }
    if (!kept.promiseIsDamaged()) {
      own.reportIfChanged(FindingKind.CHANGED_SINCE_SEALED);
    }
  }

  private static void checkTerm(
      CheckedFile meta, TermFiles kept, @Nullable Long lastTerm, boolean hasEntries) {
    if (!kept.metaExists()) {
      if (hasEntries) {
        meta.report(FindingKind.LOST_VOTE, "no file", "a term");
      }
    } else if (kept.metaIsImpossible()) {
      meta.report(FindingKind.BAD_VOTE, kept.describe(), "a term and a vote");
    } else if (lastTerm != null && kept.term() < lastTerm) {
      String expected = "term " + lastTerm + " or later: the log has entries of it";
      meta.report(FindingKind.LOST_VOTE, kept.describe(), expected);
    } else if (kept.term() < kept.promisedTerm()) {
      String expected = "term " + kept.promisedTerm() + " or later: the node voted in it";
      meta.report(FindingKind.LOST_VOTE, kept.describe(), expected);
    } else if (kept.hasConflictingVotes()) {
      meta.report(FindingKind.BAD_VOTE, kept.describe(), "a vote for " + kept.promised());
    }
  }

  private void checkConfiguration() throws IOException {
    CheckedFile file = new CheckedFile(FilePart.CONFIGURATION, files.configuration());
    if (!file.reportIfChanged(FindingKind.BAD_CONFIGURATION)) {
      String problem = ConfigurationFileValidator.findProblem(files.configuration());
      if (problem != null) {
        file.report(FindingKind.BAD_CONFIGURATION, problem, "members that can be read");
      }
    }
  }

  /** One file, and the part of the node that its findings concern. */
  private final class CheckedFile {
    private final FilePart part;
    private final Path path;

    CheckedFile(FilePart part, Path path) {
      this.part = part;
      this.path = path;
    }

    void report(FindingKind kind, String found, String expected) {
      findings.add(part, kind, FileDigits.asciiName(path), found, expected);
    }

    /** Whether the file differs from its stored checksum, which is then reported. */
    boolean reportIfChanged(FindingKind kind) throws IOException {
      StoredChecksums.FileChecksum stored =
          checksums == null ? null : checksums.file(path.getFileName().toString());
      if (stored == null || !Files.exists(path)) {
        return false;
      }
      StoredChecksums.FileChecksum now = FileHash.of(path);
      if (!now.equals(stored)) {
        report(kind, describeChecksum(now), describeChecksum(stored));
      }
      return !now.equals(stored);
    }
  }

  private static String describeChecksum(StoredChecksums.FileChecksum file) {
    return file.bytes() + " bytes, SHA-256 " + file.sha256();
  }

  private void reportMissingFiles(StoredChecksums sealed) {
    for (StoredChecksums.FileChecksum seal : sealed.files()) {
      if (Files.exists(files.directory().resolve(seal.file()))) {
        continue;
      }
      String name = seal.file();
      if (name.endsWith(".snapshot")) {
        findings.add(
            FilePart.SNAPSHOT, FindingKind.BAD_SNAPSHOT, name, "no file", describeChecksum(seal));
      } else if (name.endsWith(".conf")) {
        findings.add(
            FilePart.CONFIGURATION,
            FindingKind.BAD_CONFIGURATION,
            name,
            "no file",
            describeChecksum(seal));
      } else if (name.endsWith(".vote")) {
        findings.add(FilePart.VOTE, FindingKind.LOST_VOTE, name, "no file", describeChecksum(seal));
      }
    }
  }

  /** The header of a snapshot file, in the format of {@code SnapshotDescriptor} in Atomix. */
  record SnapshotHeader(
      long index, int version, boolean complete, boolean restIsZero, int length, long fileBytes) {
    static final int BYTES = 64;
    static final int VERSION = 1;

    /** The position of the flag for a complete snapshot. */
    private static final int COMPLETE_AT = Long.BYTES + Long.BYTES + Integer.BYTES;

    /** Whether a file that is too short for a header is not marked as complete. */
    static boolean wasNeverWritten(Path file) throws IOException {
      try (var _ = FileLease.acquireForOpen(file);
          var in = Files.newInputStream(file)) {
        byte[] bytes = in.readNBytes(COMPLETE_AT + 1);
        return bytes.length <= COMPLETE_AT || bytes[COMPLETE_AT] == 0;
      } catch (NoSuchFileException compactedMeanwhile) {
        return false;
      }
    }

    static @Nullable SnapshotHeader read(Path file) throws IOException {
      try (var _ = FileLease.acquireForOpen(file);
          var in = Files.newInputStream(file)) {
        byte[] bytes = in.readNBytes(BYTES + Integer.BYTES);
        if (bytes.length < BYTES + Integer.BYTES) {
          return null;
        }
        ByteBuffer header = ByteBuffer.wrap(bytes);
        long index = header.getLong();
        header.getLong(); // the time of the snapshot
        int version = header.getInt();
        byte locked = header.get();
        boolean zero = locked == 0 || locked == 1;
        while (header.position() < BYTES) {
          zero &= header.get() == 0;
        }
        return new SnapshotHeader(
            index, version, locked == 1, zero, header.getInt(), Files.size(file));
      } catch (NoSuchFileException compactedMeanwhile) {
        return null;
      }
    }

    boolean isInvalidFor(long indexInName) {
      return index != indexInName
          || version != VERSION
          || !restIsZero
          || length < 0
          || BYTES + Integer.BYTES + (long) length > fileBytes;
    }

    String describe() {
      return "version %s, index %s, %s bytes of %s, %s"
          .formatted(version, index, length, fileBytes, complete ? "complete" : "not complete");
    }
  }
}
