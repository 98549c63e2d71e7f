package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SegmentSummary;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A scan of a Paxos node's file, compared with the number of the last record that the node wrote
 * before it sent anything ({@link AcknowledgedState}). It changes nothing. The indices in its
 * result are slots.
 */
final class PaxosScan {
  private final NodeId node;
  private final ScanOptions options;
  private final List<Finding> findings = new ArrayList<>();
  private final long startNanos = Environment.current().nanoTime();
  private @Nullable Long acknowledged;
  private @Nullable PaxosFile file;

  private PaxosScan(NodeId node, ScanOptions options) {
    this.node = node;
    this.options = options;
  }

  /**
   * Scans the files of a node.
   *
   * @param mustHaveLog whether the node took part before, so that an empty folder means lost votes
   */
  public static ScanResult of(NodeId node, Path directory, ScanOptions options, boolean mustHaveLog)
      throws IOException {
    return run(node, directory, options, mustHaveLog).result();
  }

  /** The node that wrote the file in this folder; empty if its header is damaged. */
  public static Optional<NodeId> ownerOf(Path directory) throws IOException {
    return PaxosFile.read(directory.resolve(PaxosDisk.FILE), ScanProgressListener.NONE).owner();
  }

  static PaxosScan run(NodeId node, Path directory, ScanOptions options, boolean mustHaveLog)
      throws IOException {
    PaxosScan scan = new PaxosScan(node, options);
    // In this order, because a running node writes its mark after its records.
    scan.readMark(directory, options.running() ? 3 : 1);
    Path path = directory.resolve(PaxosDisk.FILE);
    if (Files.exists(path)) {
      scan.checkFile(PaxosFile.read(path, options.progress()));
    } else if (scan.acknowledged != null) {
      scan.add(FindingKind.MISSING_TAIL, 0, 0, null, null, 0);
    } else if (mustHaveLog) {
      scan.add(FindingKind.EMPTY_DISK, 0, 0, null, null, 0);
    }
    return scan;
  }

  /** A running node can be writing each half of its mark just when that half is read. */
  private void readMark(Path directory, int attempts) throws IOException {
    try {
      acknowledged =
          AcknowledgedState.read(node, directory)
              .map(AcknowledgedState.State::acknowledged)
              .orElse(null);
    } catch (AcknowledgedState.MarkDamagedException e) {
      if (attempts > 1) {
        readMark(directory, attempts - 1);
      } else {
        findings.add(
            new Finding(
                FilePart.SEALS, FindingKind.BAD_SEALS, node + ".mark", null, 0, 0, null, null, 0));
      }
    }
  }

  private void checkFile(PaxosFile read) {
    file = read;
    if (!read.owner().equals(Optional.of(node))) {
      String owner = read.owner().map(NodeId::value).orElse(null);
      add(FindingKind.BAD_SEGMENT_HEADER, 0, read.headerBytes(), owner, node.value(), 0);
      return;
    }
    PaxosFile.Gap tail = null;
    for (PaxosFile.Gap gap : read.gaps()) {
      int following = read.records().size() - gap.recordsBefore();
      if (following > 0) {
        add(FindingKind.CORRUPT_RECORD, gap, following);
      } else {
        tail = gap;
      }
    }
    checkTail(read, tail);
  }

  /**
   * Judges what follows the last intact record. Without a mark, only zeros are harmless: a crash
   * leaves them when the file has grown but its data was not written.
   */
  private void checkTail(PaxosFile read, PaxosFile.@Nullable Gap tail) {
    long required = Math.max(acknowledged == null ? 0 : acknowledged, read.lastFlushedWithHeader());
    boolean isShort = read.lastRecordNumber() < required;
    if (tail != null && !isShort && options.running()) {
      return; // the node is writing it
    }
    if (tail != null && !isShort && (acknowledged != null || read.isAllZeros(tail))) {
      add(FindingKind.TORN_TAIL, tail, 0);
    } else if (tail != null && tail.stored() != null) {
      add(FindingKind.CORRUPT_RECORD, tail, 0);
    } else if (tail != null || isShort) {
      add(
          FindingKind.MISSING_TAIL,
          tail == null ? read.size() : tail.offset(),
          0,
          "last record " + read.lastRecordNumber(),
          // The mark of a running node grows, but the damage stays the same.
          isShort && !options.running() ? "last record " + required : null,
          0);
    }
  }

  private void add(FindingKind kind, PaxosFile.Gap gap, int hidden) {
    add(kind, gap.offset(), gap.bytes(), gap.stored(), gap.expected(), hidden);
  }

  private void add(
      FindingKind kind,
      long offset,
      long length,
      @Nullable String stored,
      @Nullable String expected,
      int hidden) {
    findings.add(
        new Finding(
            FilePart.JOURNAL,
            kind,
            PaxosDisk.FILE,
            null,
            offset,
            length,
            stored,
            expected,
            hidden));
  }

  /** The file's content; null if there is no file. */
  @Nullable PaxosFile file() {
    return file;
  }

  /** The first problem with which the node must not vote. */
  Optional<Finding> damage() {
    return findings.stream()
        .filter(each -> each.kind().weight() == FindingKind.Weight.DAMAGE)
        .findFirst();
  }

  private ScanVerdict verdict() {
    if (damage().isPresent()) {
      return ScanVerdict.DAMAGED;
    }
    if (file == null) {
      return ScanVerdict.NO_JOURNAL;
    }
    return findings.isEmpty() ? ScanVerdict.SOUND : ScanVerdict.TORN_TAIL;
  }

  private ScanResult result() {
    PaxosFile read = file;
    List<DiskRecord> records =
        read == null
            ? List.of()
            : read.records().stream().map(PaxosFile.RecordLocation::content).toList();
    long snapshot =
        lastSlot(records.stream().filter(DiskRecord.Checkpoint.class::isInstance).toList());
    long last = lastSlot(records);
    long first = last == 0 ? 0 : Math.min(snapshot + 1, last);
    return new ScanResult(
        verdict(),
        records.size(),
        read == null ? 0 : read.size(),
        first,
        last,
        read == null ? 0 : lastSlot(read.readableRecords()),
        snapshot,
        (Environment.current().nanoTime() - startNanos) / 1e6,
        acknowledged != null,
        read == null
            ? List.of()
            : List.of(
                new SegmentSummary(
                    PaxosDisk.FILE, first, last, records.size(), read.size(), read.gaps().size())),
        findings.stream().limit(options.maxFindings()).toList(),
        findings.size());
  }

  private static long lastSlot(List<DiskRecord> records) {
    return records.stream().mapToLong(PaxosScan::slotOf).max().orElse(0);
  }

  private static long slotOf(DiskRecord record) {
    return switch (record) {
      case DiskRecord.Voted voted -> voted.slot();
      case DiskRecord.Learned learned -> learned.slot();
      case DiskRecord.DecidedUpTo decided -> decided.slot();
      case DiskRecord.Checkpoint checkpoint -> checkpoint.slot();
      case DiskRecord.Promised _, DiskRecord.Wiped _, DiskRecord.Rejoined _ -> 0;
    };
  }
}
