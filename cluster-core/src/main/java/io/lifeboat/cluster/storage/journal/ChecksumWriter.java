package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores checksums of a node's files, but only after a scan found no damage. Files of a
 * <em>stopped</em> node are covered completely, once its engine has closed them. Before an engine
 * opens them, they are marked as <em>running</em>. The checksums of a running node can be
 * refreshed.
 *
 * <p>On a running node, newer records are unprotected until the next refresh, as are the files with
 * the term, the vote and the configuration, which the engine rewrites. The term and the vote are
 * compared with what the node reports.
 */
public final class ChecksumWriter {
  private ChecksumWriter() {}

  /**
   * The engine's last reported state.
   *
   * @param committed its commit index, 0 when not known
   * @param term null when not known; otherwise the file must contain the same term
   * @param vote the vote in that term; null when there is none
   */
  public record EngineState(long committed, @Nullable Long term, @Nullable NodeId vote) {}

  /**
   * Whether checksums were stored, and the result of the scan.
   *
   * @param sealed false when there is damage; the old checksums are then kept
   */
  public record Outcome(boolean sealed, ScanResult scan) {}

  /** Writes the file of checksums. */
  public interface Write {
    void run() throws IOException;
  }

  /** Runs a write, unless the files that were scanned have changed hands. */
  public interface WriteGuard {
    void run(Write write) throws IOException;
  }

  /** Stores checksums for a node whose engine has closed its files. */
  public static Outcome storeForStoppedNode(Path directory, EngineState known) throws IOException {
    return scanAndStore(directory, known, true, ScanOptions.forStoppedNode(), Write::run);
  }

  /**
   * Stores checksums for the unchanging files of a running node: committed records and complete
   * snapshots. The node may end during the scan.
   *
   * @param options the options of the scan, which never exceeds the committed entries
   */
  public static Outcome storeForRunningNode(
      Path directory, EngineState known, ScanOptions options, WriteGuard permit)
      throws IOException {
    return scanAndStore(
        directory,
        known,
        false,
        new ScanOptions(
            Math.min(options.upTo(), known.committed()),
            true,
            options.longestEntry(),
            options.maxFindings(),
            options.progress()),
        permit);
  }

  /**
   * Call this before an engine opens the files, because they change from then on. Checksums of
   * uncommitted records are removed, because a new leader may replace these records.
   *
   * @throws ChecksumFileDamagedException when the file with the checksums was damaged
   */
  public static void prepareForOpen(Path directory) throws IOException {
    Optional<StoredChecksums> read = StoredChecksums.read(directory);
    if (read.isEmpty()) {
      return;
    }
    StoredChecksums checksums = read.get();
    // A kill while a snapshot replaces the log may leave none. The engine then starts one at 1.
    LogPrefix prefix = LogPrefix.read(directory);
    boolean isReplaced =
        prefix.firstIndex() == 0 && prefix.snapshotIndex() >= checksums.committed();
    long committed = isReplaced ? 0 : checksums.committed();
    List<StoredChecksums.Segment> segments =
        checksums.segments().stream().filter(s -> s.upTo() <= committed).toList();
    List<StoredChecksums.FileChecksum> snapshots =
        checksums.files().stream().filter(file -> file.file().endsWith(".snapshot")).toList();
    new StoredChecksums(false, committed, segments, snapshots).write(directory);
  }

  /** Removes the checksums of a segment that is about to be rewritten. */
  static void removeSegmentChecksums(Path directory, Path segment) throws IOException {
    Optional<StoredChecksums> read = StoredChecksums.read(directory);
    if (read.isPresent()) {
      StoredChecksums checksums = read.get();
      List<StoredChecksums.Segment> others =
          checksums.segments().stream()
              .filter(each -> !each.file().equals(FileDigits.asciiName(segment)))
              .toList();
      new StoredChecksums(false, checksums.committed(), others, checksums.files()).write(directory);
    }
  }

  private static Outcome scanAndStore(
      Path directory, EngineState known, boolean stopped, ScanOptions options, WriteGuard permit)
      throws IOException {
    NodeFiles files = NodeFiles.list(directory);
    JournalScanner scanner = new JournalScanner(files, options);
    ScanResult scan = scanner.run();
    Long term = known.term();
    if (term != null) {
      TermFiles kept = TermFiles.read(files);
      if (!kept.agreesWith(term, known.vote())) {
        scan = NodeScanner.withFinding(scan, kept.asBadVote(files, "term " + term));
      }
    }
    if (scan.verdict() == ScanVerdict.DAMAGED || scan.verdict() == ScanVerdict.NO_JOURNAL) {
      return new Outcome(false, scan);
    }
    StoredChecksums before = scanner.storedChecksums();
    long committed = Math.max(known.committed(), before == null ? 0 : before.committed());
    List<StoredChecksums.FileChecksum> whole = new ArrayList<>();
    for (NodeFiles.NumberedFile snapshot : files.snapshots()) {
      AuxiliaryFileChecker.SnapshotHeader header =
          AuxiliaryFileChecker.SnapshotHeader.read(snapshot.file());
      if (header != null && header.complete()) {
        StoredChecksums.FileChecksum old = before == null ? null : before.file(snapshot.name());
        whole.add(old == null ? FileHash.of(snapshot.file()) : old);
      }
    }
    if (stopped) {
      for (Path file : List.of(files.metaFile(), files.promiseFile(), files.configuration())) {
        if (Files.exists(file)) {
          whole.add(FileHash.of(file));
        }
      }
    }
    StoredChecksums checksums =
        new StoredChecksums(
            stopped, Math.min(committed, scan.lastIndex()), scanner.checksumsToStore(), whole);
    permit.run(() -> checksums.write(directory));
    return new Outcome(true, scan);
  }
}
