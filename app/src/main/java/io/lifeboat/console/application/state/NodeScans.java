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
public record NodeScans(
    Fact.@Nullable NodeScrubbed scan,
    long scannedMicros,
    Fact.@Nullable ScrubProgress progress,
    FileVerdict verdict) {
  static final NodeScans NONE = new NodeScans(null, 0, null, FileVerdict.NONE);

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
  public NodeScans withoutCleanScan() {
    return isDamaged() ? this : withoutScan();
  }

  public NodeScans withoutScan() {
    return NONE.with(verdict);
  }

  public NodeScans withScanProgress(Fact.@Nullable ScrubProgress next) {
    return new NodeScans(scan, scannedMicros, next, verdict);
  }

  public NodeScans withScanResult(Fact.NodeScrubbed next, long atMicros) {
    return new NodeScans(next, atMicros, null, verdict);
  }

  public NodeScans with(FileVerdict next) {
    return next.equals(verdict) ? this : new NodeScans(scan, scannedMicros, progress, next);
  }
}
