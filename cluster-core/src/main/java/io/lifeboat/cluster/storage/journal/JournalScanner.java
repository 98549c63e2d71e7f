package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SegmentSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Scans a node's files for damage without modifying them. It checks the CRC32 of every record, the
 * segment headers, that the segments are contiguous, and that a snapshot covers any entries missing
 * at the start. Data that the engine leaves unprotected is checked against {@link StoredChecksums}.
 *
 * <p>Run it before the engine opens the files. The engine mistakes a wrong checksum for the end of
 * the log and silently deletes all later segments.
 */
public final class JournalScanner {
  private final NodeFiles files;
  private final ScanOptions options;
  private final FindingCollector findings;
  private final @Nullable StoredChecksums checksums;
  private final List<SegmentSummary> summaries = new ArrayList<>();
  private final List<StoredChecksums.Segment> sealable = new ArrayList<>();
  private final long startNanos = Environment.current().nanoTime();
  private long ofBytes;
  private long bytesBefore;
  private long checkedBytes;
  private long intactRecords;
  private long firstIndex;
  private long nextIndex;
  private long lastReadableIndex = -1;
  private @Nullable Long lastTerm;
  private @Nullable AuxiliaryFileChecker auxiliaryFiles;

  JournalScanner(NodeFiles files, ScanOptions options) throws IOException {
    this.files = files;
    this.options = options;
    this.findings = new FindingCollector(options.maxFindings());
    Optional<StoredChecksums> read;
    try {
      read = StoredChecksums.read(files.directory());
    } catch (ChecksumFileDamagedException e) {
      findings.add(
          FilePart.SEALS,
          FindingKind.BAD_SEALS,
          StoredChecksums.NAME,
          String.valueOf(e.getMessage()),
          "");
      read = Optional.empty();
    }
    this.checksums = read.orElse(null);
  }

  /** Scans the files of one node. A missing folder has no journal. */
  public static ScanResult scan(Path directory, ScanOptions options) throws IOException {
    return new JournalScanner(NodeFiles.list(directory), options).run();
  }

  /** Scans the files, once. Afterwards the checksums to store are known as well. */
  ScanResult run() throws IOException {
    boolean hasJournal = !files.segments().isEmpty();
    if (hasJournal) {
      scanJournal();
    } else if (checksums != null && !checksums.segments().isEmpty()) {
      reportMissingSegments(checksums);
    }
    if (hasJournal || findings.total() > 0 || !files.snapshots().isEmpty()) {
      this.auxiliaryFiles = new AuxiliaryFileChecker(files, checksums, findings, options.running());
      auxiliaryFiles.check(lastTerm, intactRecords > 0);
      long covered = auxiliaryFiles.snapshotIndex();
      if (firstIndex > 1 && covered < firstIndex - 1) {
        findings.addInLog(
            FindingKind.MISSING_PREFIX,
            files.segments().getFirst().name(),
            covered + 1,
            0,
            0,
            "first index " + firstIndex,
            "a snapshot up to " + (firstIndex - 1),
            0);
      }
    }
    long last = nextIndex - 1;
    return new ScanResult(
        hasJournal || findings.total() > 0 ? findings.verdict() : ScanVerdict.NO_JOURNAL,
        intactRecords,
        checkedBytes,
        firstIndex,
        Math.max(0, last),
        Math.max(0, lastReadableIndex < 0 ? last : lastReadableIndex),
        auxiliaryFiles == null ? 0 : auxiliaryFiles.snapshotIndex(),
        (Environment.current().nanoTime() - startNanos) / 1e6,
        checksums != null,
        summaries,
        findings.list(intactRecords),
        findings.total());
  }

  private void scanJournal() throws IOException {
    List<SegmentInfo> pieces = new ArrayList<>();
    for (NodeFiles.NumberedFile file : files.segments()) {
      ofBytes += Files.size(file.file());
    }
    for (NodeFiles.NumberedFile file : files.segments()) {
      pieces.add(SegmentInfo.read(file, checksums));
    }
    for (int i = 0; i < pieces.size() && nextIndex <= options.upTo(); i++) {
      scanSegment(pieces.get(i), i + 1 < pieces.size() ? pieces.get(i + 1) : null, i == 0);
    }
    if (checksums != null) {
      reportMissingSegments(checksums);
      String lastFile = pieces.getLast().name();
      // A node that has just started does not know its full commit index yet, and is scanned only
      // up to the index that it knows.
      long must = Math.min(checksums.lastCoveredIndex(), options.upTo());
      if (nextIndex - 1 < must && summaries.getLast().damaged() == 0) {
        markDamagedFrom(nextIndex);
        findings.addInLog(
            FindingKind.MISSING_TAIL,
            lastFile,
            nextIndex,
            summaries.getLast().bytes(),
            0,
            "last index " + (nextIndex - 1),
            "last index " + checksums.lastCoveredIndex(),
            intactRecords);
      } else if (checksums.stopped()
          && nextIndex - 1 > checksums.lastCoveredIndex()
          && checksums.lastCoveredIndex() > 0) {
        findings.addInLog(
            FindingKind.CHANGED_SINCE_SEALED,
            lastFile,
            checksums.lastCoveredIndex() + 1,
            0,
            0,
            "last index " + (nextIndex - 1),
            "last index " + checksums.lastCoveredIndex(),
            intactRecords);
      }
    }
  }

  private void scanSegment(SegmentInfo segment, @Nullable SegmentInfo next, boolean isFirst)
      throws IOException {
    long first = segment.firstIndexOr(isFirst ? 0 : nextIndex);
    long following = next == null ? 0 : next.plausibleFirstIndex();
    long known = checksums == null ? 0 : checksums.lastCoveredIndex();
    if (options.running() && options.upTo() < Long.MAX_VALUE) {
      known = Math.max(known, options.upTo());
    }
    long exactEnd = checksums == null ? 0 : checksums.lastIndex();
    StoredChecksums.Segment seal = segment.matchingChecksums();
    try (SegmentReader reader = new SegmentReader(segment.file(), options.longestEntry())) {
      if (reader.size() < segment.bytes()) {
        throw new FileShrankException(segment.file());
      }
      SegmentScanner walk =
          new SegmentScanner(
              reader,
              new SegmentScanner.Bounds(first, following, known, exactEnd, segment.isTruncated()),
              seal == null ? 0 : seal.upTo(),
              options);
      walk.scan();
      if (isFirst) {
        firstIndex = first;
      }
      checkHeader(segment, first);
      reportDamagedRegions(segment, walk);
      verifyStoredChecksums(segment, seal, walk);
      checkSegmentEnd(segment, walk, next);
      summaries.add(
          new SegmentSummary(
              segment.name(),
              first,
              walk.nextIndex() - 1,
              walk.intactRecordCount(),
              walk.end(),
              walk.damagedRegions().size()));
      sealable.add(
          new StoredChecksums.Segment(
              segment.name(),
              first,
              walk.nextIndex() - 1,
              segment.checksum(),
              walk.chainedChecksum()));
      checkedBytes += walk.checkedBytes();
      intactRecords += walk.intactRecordCount();
      nextIndex = walk.nextIndex();
      Long term = walk.lastTerm();
      lastTerm = term == null ? lastTerm : term;
      bytesBefore += reader.size();
    }
    // The listener may pause, which would delay a compaction while the file is open.
    options.progress().onProgress(bytesBefore, ofBytes, intactRecords);
  }

  private void markDamagedFrom(long index) {
    if (lastReadableIndex < 0) {
      lastReadableIndex = index - 1;
    }
  }

  private void checkHeader(SegmentInfo segment, long first) {
    if (segment.hasBadHeader()) {
      markDamagedFrom(first);
      findings.addInLog(
          FindingKind.BAD_SEGMENT_HEADER,
          segment.name(),
          null,
          0,
          SegmentHeader.BYTES,
          segment.describeHeader(),
          segment.describeExpectedHeader(),
          intactRecords);
    }
  }

  private void reportDamagedRegions(SegmentInfo segment, SegmentScanner walk) {
    for (SegmentScanner.DamagedRegion spot : walk.damagedRegions()) {
      if (spot.index() != null) {
        markDamagedFrom(spot.index());
      }
      findings.addInLog(
          spot.torn() ? FindingKind.TORN_TAIL : FindingKind.CORRUPT_RECORD,
          segment.name(),
          spot.index(),
          spot.offset(),
          spot.length(),
          spot.stored(),
          spot.computed(),
          intactRecords + spot.intactBefore());
    }
  }

  /**
   * Compares a segment with its stored checksums, because records with valid checksums can still
   * have changed.
   */
  private void verifyStoredChecksums(
      SegmentInfo segment, StoredChecksums.@Nullable Segment seal, SegmentScanner walk) {
    if (seal == null || seal.upTo() < seal.first() || !walk.damagedRegions().isEmpty()) {
      return;
    }
    String chain = walk.chainedChecksumAtStoredIndex();
    if (chain != null && !chain.equals(seal.chain())) {
      markDamagedFrom(seal.first());
      findings.addInLog(
          FindingKind.CHANGED_SINCE_SEALED,
          segment.name(),
          null,
          SegmentHeader.BYTES,
          walk.end() - SegmentHeader.BYTES,
          chain,
          seal.chain(),
          intactRecords);
    }
  }

  /** Checks that the segment has all records up to the start of the next one. */
  private void checkSegmentEnd(
      SegmentInfo segment, SegmentScanner walk, @Nullable SegmentInfo next) {
    if (walk.nextIndex() > options.upTo()) {
      return;
    }
    if (next == null) {
      if (segment.isTruncated() && walk.damagedRegions().isEmpty() && !options.running()) {
        findings.addInLog(
            FindingKind.TORN_TAIL,
            segment.name(),
            walk.nextIndex(),
            segment.bytes(),
            0,
            segment.bytes() + " bytes",
            segment.describeHeader(),
            intactRecords + walk.intactRecordCount());
      }
      return;
    }
    long following = next.plausibleFirstIndex();
    long missing = following - walk.nextIndex();
    if (segment.isTruncated() && missing == 0) {
      findings.addInLog(
          FindingKind.BAD_SEGMENT_HEADER,
          segment.name(),
          null,
          segment.bytes(),
          0,
          segment.bytes() + " bytes",
          segment.describeHeader(),
          intactRecords + walk.intactRecordCount());
    }
    boolean explained =
        segment.hasBadHeader() || next.hasBadHeader() || (!walk.isIndexCertain() && missing > 0);
    if (missing != 0 && !explained) {
      markDamagedFrom(Math.min(walk.nextIndex(), following));
      findings.addInLog(
          FindingKind.MISSING_SEGMENT,
          next.name(),
          walk.nextIndex(),
          0,
          0,
          "first index " + following,
          "first index " + walk.nextIndex(),
          intactRecords + walk.intactRecordCount());
    }
  }

  private void reportMissingSegments(StoredChecksums sealed) {
    for (StoredChecksums.Segment segment : sealed.segments()) {
      boolean isThere =
          files.segments().stream().anyMatch(file -> file.name().equals(segment.file()));
      if (sealed.stopped() && !isThere) {
        findings.addInLog(
            FindingKind.MISSING_SEGMENT,
            segment.file(),
            segment.first(),
            0,
            0,
            "no file",
            "entries " + segment.first() + " to " + segment.upTo(),
            0);
      }
    }
  }

  // Checksums to store

  List<StoredChecksums.Segment> checksumsToStore() {
    return sealable;
  }

  @Nullable StoredChecksums storedChecksums() {
    return checksums;
  }
}
