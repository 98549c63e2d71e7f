package io.lifeboat.cluster.quorum;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.FindingKind.Weight;
import io.lifeboat.cluster.model.ScanVerdict;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The known state of a node's files.
 *
 * @param findings the first problems; empty when the last scan found none
 * @param foundMicros when they were found, or null
 * @param failedScan whether the last scan called the files damaged
 * @param wiped whether a visible fault has deleted the files, and the node has not run since
 */
public record FileVerdict(
    List<Finding> findings, @Nullable Long foundMicros, boolean failedScan, boolean wiped) {
  public static final FileVerdict NONE = new FileVerdict(List.of(), null, false, false);

  public FileVerdict {
    findings = List.copyOf(findings);
  }

  public boolean isDamaged() {
    return failedScan
        || (!findings.isEmpty()
            && findings.stream().anyMatch(each -> each.kind().weight() == Weight.DAMAGE));
  }

  /** Whether the node is known to have lost all its files. */
  public boolean isDiskEmpty() {
    return wiped
        || (!findings.isEmpty()
            && findings.stream().anyMatch(each -> each.kind() == FindingKind.EMPTY_DISK));
  }

  /** A scan without findings clears earlier ones. */
  public FileVerdict withScan(ScanVerdict verdict, boolean hasFindings) {
    FileVerdict kept = hasFindings ? this : NONE;
    return new FileVerdict(kept.findings, kept.foundMicros, verdict == ScanVerdict.DAMAGED, wiped);
  }

  public FileVerdict withFindings(List<Finding> next, long atMicros) {
    return new FileVerdict(
        next, Objects.requireNonNullElse(foundMicros, atMicros), failedScan, wiped);
  }

  public FileVerdict withWiped(boolean isWiped) {
    return new FileVerdict(findings, foundMicros, failedScan && !isWiped, isWiped);
  }
}
