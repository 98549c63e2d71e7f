package io.lifeboat.cluster.journal;

import io.lifeboat.cluster.datadir.FileLease;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.FindingKind;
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
  private final @Nullable StoredChecksums seals;
  private final FindingCollector findings;
  private final boolean running;
  private long snapshotIndex;

  AuxiliaryFileChecker(
      NodeFiles files,
      @Nullable StoredChecksums seals,
      FindingCollector findings,
      boolean running) {
    this.files = files;
    this.seals = seals;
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
    if (seals != null && seals.stopped()) {
      reportMissingFiles(seals);
    }
  }

  /** The highest index that a sound and complete snapshot covers; 0 when there is none. */
  long snapshotIndex() {
    return snapshotIndex;
  }

  private void checkSnapshot(NodeFiles.NumberedFile named) throws IOException {
    SnapshotHeader header = SnapshotHeader.read(named.file());
    String changed = describeMismatch(named.file());
    if (changed != null) {
      findings.add(
          FilePart.SNAPSHOT,
          FindingKind.BAD_SNAPSHOT,
          named.name(),
          changed,
          describeStoredChecksum(named.file()));
    } else if (header == null && SnapshotHeader.wasNeverWritten(named.file())) {
      // A full disk leaves such files. The engine deletes them when it starts.
      if (!running) {
        findings.add(
            FilePart.SNAPSHOT,
            FindingKind.INCOMPLETE_SNAPSHOT,
            named.name(),
            "too short",
            "complete");
      }
    } else if (header == null || header.isInvalidFor(named.number())) {
      findings.add(
          FilePart.SNAPSHOT,
          FindingKind.BAD_SNAPSHOT,
          named.name(),
          header == null ? "too short" : header.describe(),
          "version 1, index " + named.number());
    } else if (!header.complete()) {
      if (!running) {
        findings.add(
            FilePart.SNAPSHOT,
            FindingKind.INCOMPLETE_SNAPSHOT,
            named.name(),
            header.describe(),
            "complete");
      }
    } else if (!SnapshotImage.read(named.file()).isIntact()) {
      findings.add(
          FilePart.SNAPSHOT,
          FindingKind.BAD_SNAPSHOT,
          named.name(),
          "not as it was written",
          "a valid checksum");
    } else {
      snapshotIndex = Math.max(snapshotIndex, header.index());
    }
  }

  private void checkVote(@Nullable Long lastTerm, boolean hasEntries) throws IOException {
    TermFiles kept = TermFiles.read(files);
    String meta = files.metaFile().getFileName().toString();
    String own = files.promiseFile().getFileName().toString();
    if (kept.promiseIsDamaged()) {
      findings.add(
          FilePart.VOTE, FindingKind.BAD_VOTE, own, "not as it was written", "a valid checksum");
    }
    String changed = describeMismatch(files.metaFile());
    if (changed != null) {
      findings.add(
          FilePart.VOTE,
          FindingKind.BAD_VOTE,
          meta,
          changed,
          describeStoredChecksum(files.metaFile()));
    } else if (!kept.metaExists()) {
      if (hasEntries) {
        findings.add(FilePart.VOTE, FindingKind.LOST_VOTE, meta, "no file", "a term");
      }
    } else if (kept.metaIsImpossible()) {
      findings.add(FilePart.VOTE, FindingKind.BAD_VOTE, meta, kept.describe(), "a term and a vote");
    } else if (lastTerm != null && kept.term() < lastTerm) {
      findings.add(
          FilePart.VOTE,
          FindingKind.LOST_VOTE,
          meta,
          kept.describe(),
          "term " + lastTerm + " or later: the log has entries of it");
    } else if (kept.term() < kept.promisedTerm()) {
      findings.add(
          FilePart.VOTE,
          FindingKind.LOST_VOTE,
          meta,
          kept.describe(),
          "term " + kept.promisedTerm() + " or later: the node voted in it");
    } else if (kept.hasConflictingVotes()) {
      findings.add(
          FilePart.VOTE,
          FindingKind.BAD_VOTE,
          meta,
          kept.describe(),
          "a vote for " + kept.promised());
    }
    String ownChanged = describeMismatch(files.promiseFile());
    if (ownChanged != null && !kept.promiseIsDamaged()) {
      findings.add(
          FilePart.VOTE,
          FindingKind.CHANGED_SINCE_SEALED,
          own,
          ownChanged,
          describeStoredChecksum(files.promiseFile()));
    }
  }

  private void checkConfiguration() throws IOException {
    Path file = files.configuration();
    String name = file.getFileName().toString();
    String changed = describeMismatch(file);
    if (changed != null) {
      findings.add(
          FilePart.CONFIGURATION,
          FindingKind.BAD_CONFIGURATION,
          name,
          changed,
          describeStoredChecksum(file));
      return;
    }
    String problem = ConfigurationFileValidator.findProblem(file);
    if (problem != null) {
      findings.add(
          FilePart.CONFIGURATION,
          FindingKind.BAD_CONFIGURATION,
          name,
          problem,
          "members that can be read");
    }
  }

  /** How a file differs from its stored checksum; null when it does not, or when none is stored. */
  private @Nullable String describeMismatch(Path file) throws IOException {
    StoredChecksums.FileChecksum seal =
        seals == null ? null : seals.file(file.getFileName().toString());
    if (seal == null || !Files.exists(file)) {
      return null;
    }
    StoredChecksums.FileChecksum now = FileHash.of(file);
    return now.equals(seal) ? null : describeChecksum(now);
  }

  private String describeStoredChecksum(Path file) {
    StoredChecksums.FileChecksum seal =
        seals == null ? null : seals.file(file.getFileName().toString());
    return seal == null ? "" : describeChecksum(seal);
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
      return "version "
          + version
          + ", index "
          + index
          + ", "
          + length
          + " bytes of "
          + fileBytes
          + (complete ? ", complete" : ", not complete");
    }
  }
}
