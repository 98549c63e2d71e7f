package io.lifeboat.cluster.scan;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.paxos.PaxosDisk;
import io.lifeboat.cluster.paxos.PaxosScan;
import io.lifeboat.cluster.raft.AtomixNode;
import io.lifeboat.cluster.storage.LastSegment;
import io.lifeboat.cluster.storage.NodeScan;
import io.lifeboat.cluster.storage.ScanOptions;
import io.lifeboat.cluster.storage.Sealing;
import io.lifeboat.cluster.storage.SealsDamagedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a node's files before the engine opens them, and stores their checksums after the engine
 * has closed them. Runs on threads that start or stop nodes, never on the conductor's.
 */
public final class StartCheck {
  private static final Logger LOG = LoggerFactory.getLogger(StartCheck.class);

  private final ClusterContext context;
  private final ScanFindings scans;
  private final Predicate<SwitchName> isOn;

  public StartCheck(ClusterContext context, ScanFindings scans, Predicate<SwitchName> isOn) {
    this.context = context;
    this.scans = scans;
    this.isOn = isOn;
  }

  /**
   * Call this before the engine opens the files.
   *
   * @param mustHaveLog whether the node took part before
   * @throws DamagedFilesException when they are damaged and the switch is on; the files stay
   *     unchanged
   */
  public void beforeStart(NodeId node, boolean mustHaveLog, @Nullable CommandId cause)
      throws IOException {
    Path directory = context.data.of(node);
    boolean isPaxos = context.config.algorithm() == Algorithm.PAXOS;
    if (isOn.test(SwitchName.SCAN_BEFORE_START)) {
      ScanOptions options =
          ScanOptions.stopped().withProgress(scans.progress(node, ScanOccasion.BEFORE_START));
      ScanResult scan =
          isPaxos
              ? PaxosScan.of(node, directory, options, mustHaveLog)
              : NodeScan.beforeStart(node, directory, options, mustHaveLog);
      scans.tell(node, ScanOccasion.BEFORE_START, scan, cause);
      if (scan.verdict() == ScanVerdict.DAMAGED) {
        throw new DamagedFilesException(ScanFindings.reason(scan));
      }
    } else if (isPaxos) {
      PaxosDisk.dropDamage(directory, node);
    }
    if (!isPaxos) {
      prepareJournal(node, directory);
    }
  }

  private void prepareJournal(NodeId node, Path directory) throws IOException {
    LastSegment.deleteIfUnwritten(directory);
    try {
      Sealing.opened(directory);
      LastSegment.shrink(directory, context.config.segmentKb());
    } catch (SealsDamagedException e) {
      // This only happens without the scan. The next scan will report it.
      LOG.info("The stored checksums of {} are damaged: {}", node, e.getMessage());
    }
  }

  /** Ends a process that stopped gracefully. The future completes when the checksums are stored. */
  public CompletableFuture<Void> sealedAfter(NodeId node, AtomixNode life) {
    return life.discard()
        .handleAsync(
            (ended, error) -> {
              try {
                Sealing.Outcome outcome = Sealing.stopped(context.data.of(node), life.lastKnown());
                if (!outcome.sealed()) {
                  // The next scan reports the damage as a fact.
                  LOG.info("{} was not sealed: {}", node, outcome.scan().findings());
                }
              } catch (IOException e) {
                LOG.warn("{} could not be sealed: {}", node, e.toString());
              } catch (RuntimeException e) {
                LOG.warn("{} could not be sealed", node, e);
              }
              return null;
            });
  }

  /** Thrown when a node's files are damaged. The message can be shown to the user. */
  public static final class DamagedFilesException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedFilesException(String message) {
      super(message);
    }
  }
}
