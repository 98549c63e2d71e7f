package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.FindingKind.Weight;
import io.lifeboat.cluster.model.ScanVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of scans for one node.
 *
 * @param scan the last finished scan, or null
 * @param scannedMicros when it ended
 * @param progress the progress of the current scan, or null
 * @param findings the first problems; empty when the last scan found none
 * @param foundMicros when they were found, or null
 * @param wiped whether a visible fault has deleted the files, and the node has not run since
 */
public record FilesView(
    Fact.@Nullable NodeScrubbed scan,
    long scannedMicros,
    Fact.@Nullable ScrubProgress progress,
    List<Finding> findings,
    @Nullable Long foundMicros,
    boolean wiped) {

  static final FilesView NONE = new FilesView(null, 0, null, List.of(), null, false);

  public FilesView {
    findings = List.copyOf(findings);
  }

  public boolean isDamaged() {
    return (!findings.isEmpty()
            && findings.stream().anyMatch(f -> f.kind().weight() == Weight.DAMAGE))
        || (scan != null && scan.verdict() == ScanVerdict.DAMAGED);
  }

  /** Whether the node is known to have lost all its files. */
  public boolean isDiskEmpty() {
    return wiped || findings.stream().anyMatch(f -> f.kind() == FindingKind.EMPTY_DISK);
  }

  /** Forgets a scan without findings, because the files may have changed since. */
  public FilesView withoutCleanScan() {
    return isDamaged() ? this : new FilesView(null, 0, null, findings, foundMicros, wiped);
  }

  public FilesView afterWipe() {
    return new FilesView(null, 0, null, findings, foundMicros, true);
  }

  public FilesView withScanProgress(Fact.ScrubProgress next) {
    return new FilesView(scan, scannedMicros, next, findings, foundMicros, wiped);
  }

  /** A scan without problems clears earlier ones. */
  public FilesView withScanResult(Fact.NodeScrubbed next, long atMicros) {
    return next.findings() == 0
        ? new FilesView(next, atMicros, null, List.of(), null, wiped)
        : new FilesView(next, atMicros, null, findings, foundMicros, wiped);
  }

  public FilesView withDamage(Fact.DamageFound damage, long atMicros) {
    Long since = foundMicros == null ? atMicros : foundMicros;
    return new FilesView(scan, scannedMicros, null, damage.findings(), since, wiped);
  }

  /** A node that is no longer quarantined has run, and has files again. */
  public FilesView withQuarantine(boolean quarantined) {
    return new FilesView(scan, scannedMicros, null, findings, foundMicros, wiped && quarantined);
  }
}
