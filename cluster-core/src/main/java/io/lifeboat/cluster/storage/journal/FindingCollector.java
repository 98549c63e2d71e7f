package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.FindingKind.Weight;
import io.lifeboat.cluster.model.ScanVerdict;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the problems that a scan finds. All are counted, and the first ones are listed. Confined
 * to the scanning thread.
 */
final class FindingCollector {
  /** Marks a problem that is not in the log, so that no records follow it. */
  private static final long NOWHERE = -1;

  /** A problem for which the number of following records is computed at the end of the scan. */
  private record PendingFinding(Finding finding, long intactBefore) {}

  private final int maxFindings;
  private final List<PendingFinding> found = new ArrayList<>();
  private long total;
  private Weight worst = Weight.HARMLESS;

  FindingCollector(int maxFindings) {
    this.maxFindings = maxFindings;
  }

  /** Adds a problem in a file that is not part of the log. */
  void add(FilePart part, FindingKind kind, String file, String stored, String expected) {
    add(new Finding(part, kind, file, null, 0, 0, stored, expected, 0), NOWHERE);
  }

  /**
   * Adds a problem at a position in the log.
   *
   * @param intactBefore how many intact records come before it
   */
  void addInLog(
      FindingKind kind,
      String file,
      @Nullable Long index,
      long offset,
      long length,
      String stored,
      @Nullable String computed,
      long intactBefore) {
    add(
        new Finding(FilePart.JOURNAL, kind, file, index, offset, length, stored, computed, 0),
        intactBefore);
  }

  private void add(Finding finding, long intactBefore) {
    total++;
    Weight weight = finding.kind().weight();
    if (weight.compareTo(worst) > 0) {
      worst = weight;
    }
    if (found.size() < maxFindings) {
      found.add(new PendingFinding(finding, intactBefore));
    }
  }

  long total() {
    return total;
  }

  ScanVerdict verdict() {
    return switch (worst) {
      case HARMLESS -> ScanVerdict.SOUND;
      case TAIL -> ScanVerdict.TORN_TAIL;
      case DAMAGE -> ScanVerdict.DAMAGED;
    };
  }

  /**
   * @param intactRecords the number of intact records in the log
   */
  List<Finding> list(long intactRecords) {
    return found.stream()
        .map(open ->
            open.intactBefore == NOWHERE
                ? open.finding
                : withHiddenRecordCount(open, intactRecords))
        .toList();
  }

  private static Finding withHiddenRecordCount(PendingFinding open, long intactRecords) {
    Finding f = open.finding;
    return new Finding(
        f.part(),
        f.kind(),
        f.file(),
        f.index(),
        f.offset(),
        f.length(),
        f.stored(),
        f.computed(),
        Math.max(0, intactRecords - open.intactBefore));
  }
}
