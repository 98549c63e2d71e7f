package io.lifeboat.cluster.detection.files;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.storage.datadir.ReplacedFiles;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Checks a node's files before the engine opens them. Never runs on the conductor's thread. */
public record StartCheck(
    ClusterContext context, ScanFindings findings, Predicate<SwitchName> isOn) {

  /**
   * Wipes the files if a rebuild has ordered that, scans them, and prepares them for the start.
   *
   * @throws DamagedFilesException when they are damaged and the switch is on; the files stay
   *     unchanged
   */
  public void beforeStart(NodeHandle handle, @Nullable CommandId cause) throws IOException {
    NodeId node = handle.node();
    Path directory = context.data.of(node);
    EngineFiles files = context.engine.files();
    NodeHandle.WipeRequest wipe = handle.takeWipe();
    if (wipe != null) {
      ReplacedFiles.copy(context.data, node);
      files.wipe(node, directory, wipe.stopped());
    }
    boolean scanning = isOn.test(SwitchName.SCAN_BEFORE_START);
    if (scanning) {
      ScanOptions options =
          ScanOptions.forStoppedNode()
              .withProgress(findings.progress(node, ScanOccasion.BEFORE_START));
      ScanResult scan = files.scanStopped(node, directory, options, handle.tookPart());
      findings.publish(node, ScanOccasion.BEFORE_START, scan, cause);
      if (scan.verdict() == ScanVerdict.DAMAGED) {
        throw new DamagedFilesException(ScanFindings.refusalReason(scan));
      }
    }
    files.prepare(node, directory, context.config, scanning);
  }

  /** Thrown when a node's files are damaged. The message can be shown to the user. */
  public static final class DamagedFilesException extends ExplainedIOException {
    private static final long serialVersionUID = 1L;

    public DamagedFilesException(Phrase message) {
      super(message);
    }
  }
}
