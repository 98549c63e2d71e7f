package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.quorum.FileVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of scans for one node.
 *
 * @param scan the last finished scan, or null
 * @param scannedMicros when it ended
 * @param progress the progress of the current scan, or null
 */
public record FilesView(
    Fact.@Nullable NodeScrubbed scan,
    long scannedMicros,
    Fact.@Nullable ScrubProgress progress,
    FileVerdict verdict) {
  static final FilesView NONE = new FilesView(null, 0, null, FileVerdict.NONE);

  public List<Finding> findings() {
    return verdict.findings();
  }

  public boolean isDamaged() {
    return verdict.isDamaged();
  }

  public boolean isDiskEmpty() {
    return verdict.isDiskEmpty();
  }

  /** Forgets a scan without findings, because the files may have changed since. */
  public FilesView withoutCleanScan() {
    return isDamaged() ? this : withoutScan();
  }

  public FilesView withoutScan() {
    return NONE.with(verdict);
  }

  public FilesView withScanProgress(Fact.@Nullable ScrubProgress next) {
    return new FilesView(scan, scannedMicros, next, verdict);
  }

  public FilesView withScanResult(Fact.NodeScrubbed next, long atMicros) {
    return new FilesView(next, atMicros, null, verdict);
  }

  public FilesView with(FileVerdict next) {
    return next.equals(verdict) ? this : new FilesView(scan, scannedMicros, progress, next);
  }
}
