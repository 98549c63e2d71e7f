package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.detection.files.ScanFindings;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.storage.journal.RecordAccess;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Repairs all damaged records of a stopped node, or none: {@link RecordRepairPolicy} decides on
 * each record before anything is written. The files of peers are only read.
 */
final class RecordRepairer {
  private static final int SEARCHED = 256;

  private final Path directory;
  private final ScanResult scan;
  private final List<PeerLog> peers;
  private final int members;
  private final Map<Long, Finding> damaged = new HashMap<>();

  /**
   * The result.
   *
   * @param repaired how many records were written
   * @param refused why no record was written; null when they were
   * @param detail how the content was proven, in English
   */
  record Result(int repaired, @Nullable Phrase refused, Phrase detail) {}

  private record Patch(Path file, long offset, ByteBuffer bytes) {}

  private RecordRepairer(Path directory, ScanResult scan, List<PeerLog> peers, int members) {
    this.directory = directory;
    this.scan = scan;
    this.peers = peers;
    this.members = members;
  }

  /**
   * Repairs the damage that a scan found.
   *
   * @param members the members of the cluster, including the damaged one
   * @param beforeWriting runs once it is certain that files will change
   */
  static Result repair(
      Path directory, ScanResult scan, List<PeerLog> peers, int members, Runnable beforeWriting)
      throws IOException {
    return new RecordRepairer(directory, scan, peers, members).run(beforeWriting);
  }

  /** The first damage that no copy of a record can repair. */
  static Optional<Finding> findUnrepairableDamage(ScanResult scan) {
    return scan.findings().stream()
        .filter(finding -> finding.kind().weight() != FindingKind.Weight.HARMLESS)
        .filter(finding -> finding.kind() != FindingKind.CORRUPT_RECORD || finding.index() == null)
        .findFirst();
  }

  private Result run(Runnable beforeWriting) throws IOException {
    Optional<Finding> other = findUnrepairableDamage(scan);
    if (other.isPresent()) {
      return refusal(Explanation.MORE_THAN_RECORDS_DAMAGED.of(ScanFindings.describe(other.get())));
    }
    for (Finding finding : scan.findings()) {
      Long index = finding.index();
      if (finding.kind() == FindingKind.CORRUPT_RECORD && index != null) {
        damaged.put(index, finding);
      }
    }
    if (damaged.isEmpty() || scan.totalFindings() > scan.findings().size()) {
      return refusal(
          damaged.isEmpty()
              ? Explanation.NO_RECORD_DAMAGED.of()
              : Explanation.TOO_MUCH_DAMAGED.of());
    }
    long known = PeerLog.storedCommitIndex(directory);
    List<Patch> patches = new ArrayList<>();
    Phrase proof = Phrase.EMPTY;
    for (Map.Entry<Long, Finding> entry : damaged.entrySet()) {
      Finding finding = entry.getValue();
      Path file = directory.resolve(finding.file());
      ByteBuffer place = RecordAccess.readBytes(file, finding.offset(), (int) finding.length());
      RecordRepairPolicy.DamagedRecord record =
          new RecordRepairPolicy.DamagedRecord(
              entry.getKey(), place, known, findLaterRecordInSameTerm(finding));
      switch (RecordRepairPolicy.decide(
          record, PeerLog.committedCopies(peers, entry.getKey()), members)) {
        case RecordRepairPolicy.Decision.Refused(Phrase reason) -> {
          return refusal(reason);
        }
        case RecordRepairPolicy.Decision.Write write -> {
          patches.add(new Patch(file, finding.offset(), write.bytes()));
          proof = write.proof();
        }
      }
    }
    beforeWriting.run();
    for (Patch patch : patches) {
      RecordAccess.write(patch.file(), patch.offset(), patch.bytes());
    }
    return new Result(patches.size(), null, proof);
  }

  private static Result refusal(Phrase reason) {
    return new Result(0, reason, Phrase.EMPTY);
  }

  /** The next intact record after a damaged one, if its term is the committed one. */
  private @Nullable Long findLaterRecordInSameTerm(Finding from) throws IOException {
    Path file = directory.resolve(from.file());
    long index = Objects.requireNonNull(from.index());
    long next = RecordAccess.nextSegmentFirstIndex(directory, index);
    long offset = from.offset() + from.length();
    index++;
    for (int searched = 0; searched < SEARCHED && index != next; searched++) {
      Finding also = damaged.get(index);
      if (also != null) {
        offset = also.offset() + also.length();
        index++;
        continue;
      }
      ByteBuffer content = RecordAccess.readContentAt(file, offset);
      return content != null && hasCommittedTerm(index, content) ? (Long) index : null;
    }
    ByteBuffer content = next == 0 ? null : RecordAccess.readContent(directory, next);
    return content != null && hasCommittedTerm(next, content) ? (Long) next : null;
  }

  private boolean hasCommittedTerm(long index, ByteBuffer content) {
    ByteBuffer agreed =
        RecordRepairPolicy.majorityCopy(PeerLog.committedCopies(peers, index), members);
    Long committed = agreed == null ? null : RecordAccess.term(agreed);
    return committed != null && committed.equals(RecordAccess.term(content));
  }
}
