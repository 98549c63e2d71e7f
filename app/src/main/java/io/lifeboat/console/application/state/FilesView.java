package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.FindingKind.Weight;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.console.application.state.DetectionView.Integrity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of scans for one node.
 *
 * @param scan the last finished scan, or null
 * @param scannedMicros when it ended
 * @param progress the progress of the current scan, or null
 * @param findings the first problems; empty when the last scan found none
 * @param total the number of problems
 * @param foundMicros when they were found, or null
 * @param quarantine why the node is not started, in English, or null
 * @param wiped whether a visible fault has deleted the files, and the node has not run since
 */
public record FilesView(
    Fact.@Nullable NodeScrubbed scan,
    long scannedMicros,
    Fact.@Nullable ScrubProgress progress,
    List<Finding> findings,
    long total,
    @Nullable Long foundMicros,
    @Nullable String quarantine,
    boolean wiped) {

  static final FilesView NONE = new FilesView(null, 0, null, List.of(), 0, null, null, false);

  public FilesView {
    findings = List.copyOf(findings);
  }

  /**
   * The result is unknown before the first scan. An incomplete last record does not count as
   * damage.
   */
  Integrity integrity(FilePart part) {
    if (isDiskEmpty()
        || findings.stream()
            .anyMatch(f -> f.part() == part && f.kind().weight() == Weight.DAMAGE)) {
      return Integrity.DAMAGED;
    }
    return scan == null ? Integrity.NOT_KNOWN : Integrity.SOUND;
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
    return isDamaged()
        ? this
        : new FilesView(null, 0, null, findings, total, foundMicros, quarantine, wiped);
  }

  public FilesView afterWipe() {
    return new FilesView(null, 0, null, findings, total, foundMicros, quarantine, true);
  }

  public FilesView withScanProgress(Fact.ScrubProgress next) {
    return new FilesView(
        scan, scannedMicros, next, findings, total, foundMicros, quarantine, wiped);
  }

  /** A scan without problems clears earlier ones. */
  public FilesView withScanResult(Fact.NodeScrubbed next, long atMicros) {
    return next.findings() == 0
        ? new FilesView(next, atMicros, null, List.of(), 0, null, quarantine, wiped)
        : new FilesView(next, atMicros, null, findings, total, foundMicros, quarantine, wiped);
  }

  public FilesView withDamage(Fact.DamageFound damage, long atMicros) {
    Long since = foundMicros == null ? atMicros : foundMicros;
    return new FilesView(
        scan, scannedMicros, null, damage.findings(), damage.total(), since, quarantine, wiped);
  }

  public FilesView withQuarantine(@Nullable String reason) {
    return new FilesView(
        scan, scannedMicros, null, findings, total, foundMicros, reason, wiped && reason != null);
  }
}
