package io.lifeboat.cluster.journal;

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
  private final @Nullable StoredChecksums seals;
  private final List<SegmentSummary> summaries = new ArrayList<>();
  private final List<StoredChecksums.Segment> sealable = new ArrayList<>();
  private final long began = System.nanoTime();
  private long ofBytes;
  private long bytesBefore;
  private long checked;
  private long intactRecords;
  private long firstIndex;
  private long nextIndex;
  private long readable = -1;
  private @Nullable Long lastTerm;
  private @Nullable AuxiliaryFileChecker side;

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
    this.seals = read.orElse(null);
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
    } else if (seals != null && !seals.segments().isEmpty()) {
      reportMissingSegments(seals);
    }
    if (hasJournal || findings.total() > 0 || !files.snapshots().isEmpty()) {
      this.side = new AuxiliaryFileChecker(files, seals, findings, options.running());
      side.check(lastTerm, intactRecords > 0);
      long covered = side.snapshotIndex();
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
        checked,
        firstIndex,
        Math.max(0, last),
        Math.max(0, readable < 0 ? last : readable),
        side == null ? 0 : side.snapshotIndex(),
        (System.nanoTime() - began) / 1e6,
        seals != null,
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
      pieces.add(SegmentInfo.read(file, seals));
    }
    for (int i = 0; i < pieces.size() && nextIndex <= options.upTo(); i++) {
      scanSegment(pieces.get(i), i + 1 < pieces.size() ? pieces.get(i + 1) : null, i == 0);
    }
    if (seals != null) {
      reportMissingSegments(seals);
      String lastFile = pieces.getLast().name();
      // A node that has just started does not know its full commit index yet, and is scanned only
      // up to the index that it knows.
      long must = Math.min(seals.lastCoveredIndex(), options.upTo());
      if (nextIndex - 1 < must && summaries.getLast().damaged() == 0) {
        markDamagedFrom(nextIndex);
        findings.addInLog(
            FindingKind.MISSING_TAIL,
            lastFile,
            nextIndex,
            summaries.getLast().bytes(),
            0,
            "last index " + (nextIndex - 1),
            "last index " + seals.lastCoveredIndex(),
            intactRecords);
      } else if (seals.stopped()
          && nextIndex - 1 > seals.lastCoveredIndex()
          && seals.lastCoveredIndex() > 0) {
        findings.addInLog(
            FindingKind.CHANGED_SINCE_SEALED,
            lastFile,
            seals.lastCoveredIndex() + 1,
            0,
            0,
            "last index " + (nextIndex - 1),
            "last index " + seals.lastCoveredIndex(),
            intactRecords);
      }
    }
  }

  private void scanSegment(SegmentInfo piece, @Nullable SegmentInfo next, boolean isFirst)
      throws IOException {
    long first = piece.firstIndexOr(isFirst ? 0 : nextIndex);
    long following = next == null ? 0 : next.plausibleFirstIndex();
    long known = seals == null ? 0 : seals.lastCoveredIndex();
    if (options.running() && options.upTo() < Long.MAX_VALUE) {
      known = Math.max(known, options.upTo());
    }
    long exactEnd = seals == null ? 0 : seals.lastIndex();
    StoredChecksums.Segment seal = piece.matchingChecksums();
    try (SegmentReader bytes = new SegmentReader(piece.file(), options.longestEntry())) {
      if (bytes.size() < piece.bytes()) {
        throw new FileShrankException(piece.file());
      }
      SegmentScanner walk =
          new SegmentScanner(
              bytes,
              new SegmentScanner.Bounds(first, following, known, exactEnd, piece.isTruncated()),
              seal == null ? 0 : seal.upTo(),
              options);
      walk.scan();
      if (isFirst) {
        firstIndex = first;
      }
      checkHeader(piece, first);
      reportDamagedRegions(piece, walk);
      verifyStoredChecksums(piece, seal, walk);
      checkSegmentEnd(piece, walk, next);
      summaries.add(
          new SegmentSummary(
              piece.name(),
              first,
              walk.nextIndex() - 1,
              walk.intactRecordCount(),
              walk.end(),
              walk.damagedRegions().size()));
      sealable.add(
          new StoredChecksums.Segment(
              piece.name(), first, walk.nextIndex() - 1, piece.checksum(), walk.chainedChecksum()));
      checked += walk.checkedBytes();
      intactRecords += walk.intactRecordCount();
      nextIndex = walk.nextIndex();
      Long term = walk.lastTerm();
      lastTerm = term == null ? lastTerm : term;
      bytesBefore += bytes.size();
    }
    // The listener may pause, which would delay a compaction while the file is open.
    options.progress().onProgress(bytesBefore, ofBytes, intactRecords);
  }

  private void markDamagedFrom(long index) {
    if (readable < 0) {
      readable = index - 1;
    }
  }

  private void checkHeader(SegmentInfo piece, long first) {
    if (piece.hasBadHeader()) {
      markDamagedFrom(first);
      findings.addInLog(
          FindingKind.BAD_SEGMENT_HEADER,
          piece.name(),
          null,
          0,
          SegmentHeader.BYTES,
          piece.describeHeader(),
          piece.describeExpectedHeader(),
          intactRecords);
    }
  }

  private void reportDamagedRegions(SegmentInfo piece, SegmentScanner walk) {
    for (SegmentScanner.DamagedRegion spot : walk.damagedRegions()) {
      if (spot.index() != null) {
        markDamagedFrom(spot.index());
      }
      findings.addInLog(
          spot.torn() ? FindingKind.TORN_TAIL : FindingKind.CORRUPT_RECORD,
          piece.name(),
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
      SegmentInfo piece, StoredChecksums.@Nullable Segment seal, SegmentScanner walk) {
    if (seal == null || seal.upTo() < seal.first() || !walk.damagedRegions().isEmpty()) {
      return;
    }
    String chain = walk.chainedChecksumAtStoredIndex();
    if (chain != null && !chain.equals(seal.chain())) {
      markDamagedFrom(seal.first());
      findings.addInLog(
          FindingKind.CHANGED_SINCE_SEALED,
          piece.name(),
          null,
          SegmentHeader.BYTES,
          walk.end() - SegmentHeader.BYTES,
          chain,
          seal.chain(),
          intactRecords);
    }
  }

  /** Checks that the segment has all records up to the start of the next one. */
  private void checkSegmentEnd(SegmentInfo piece, SegmentScanner walk, @Nullable SegmentInfo next) {
    if (walk.nextIndex() > options.upTo()) {
      return;
    }
    if (next == null) {
      if (piece.isTruncated() && walk.damagedRegions().isEmpty() && !options.running()) {
        findings.addInLog(
            FindingKind.TORN_TAIL,
            piece.name(),
            walk.nextIndex(),
            piece.bytes(),
            0,
            piece.bytes() + " bytes",
            piece.describeHeader(),
            intactRecords + walk.intactRecordCount());
      }
      return;
    }
    long following = next.plausibleFirstIndex();
    long missing = following - walk.nextIndex();
    if (piece.isTruncated() && missing == 0) {
      findings.addInLog(
          FindingKind.BAD_SEGMENT_HEADER,
          piece.name(),
          null,
          piece.bytes(),
          0,
          piece.bytes() + " bytes",
          piece.describeHeader(),
          intactRecords + walk.intactRecordCount());
    }
    boolean explained =
        piece.hasBadHeader() || next.hasBadHeader() || (!walk.isIndexCertain() && missing > 0);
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
    return seals;
  }
}
