package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.ChecksumFileDamagedException;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.FileDigits;
import io.lifeboat.cluster.storage.journal.JournalScanner;
import io.lifeboat.cluster.storage.journal.LastSegment;
import io.lifeboat.cluster.storage.journal.NodeScanner;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import io.lifeboat.cluster.storage.journal.StableScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journal, snapshots and vote file of an Atomix node. */
final class AtomixFiles implements EngineFiles {
  private static final Logger LOG = LoggerFactory.getLogger(AtomixFiles.class);
  private static final int ATTEMPTS = 3;
  private static final long RETRY_MS = 50;

  @Override
  public boolean hasLog(Path directory) throws IOException {
    return Files.isDirectory(directory) && !SegmentFile.list(directory).isEmpty();
  }

  @Override
  public ScanResult scanStopped(NodeId node, Path directory, ScanOptions options, boolean tookPart)
      throws IOException {
    FileDigits.renameToAscii(directory);
    return StableScan.of(
        directory, () -> NodeScanner.scanBeforeStart(node, directory, options, tookPart));
  }

  /** Scans only committed records, because the engine is still writing after them. */
  @Override
  public ScanResult scanRunning(RunningNode running) throws IOException {
    return StableScan.of(running.directory(), () -> scanOnce(running));
  }

  private static ScanResult scanOnce(RunningNode running) throws IOException {
    Path directory = running.directory();
    long committed = running.process().lastReport().commitIndex();
    ChecksumWriter.EngineState known = new ChecksumWriter.EngineState(committed, null, null);
    ScanOptions options = ScanOptions.running(committed).withProgress(running.progress().get());
    ScanResult scan =
        ChecksumWriter.storeForRunningNode(directory, known, options, running.permit()).scan();
    for (int attempt = 1; attempt < ATTEMPTS && scan.verdict() == ScanVerdict.DAMAGED; attempt++) {
      running.pause().accept(RETRY_MS); // the engine may have written at the same moment
      scan = ChecksumWriter.storeForRunningNode(directory, known, options, running.permit()).scan();
    }
    scan = NodeScanner.verifyRecordChecksums(running.node(), directory, scan, committed);
    Optional<Finding> term = termFinding(running);
    return term.isPresent() ? NodeScanner.withFinding(scan, term.get()) : scan;
  }

  /**
   * The engine writes its file at once when the vote changes. The file is therefore damaged if it
   * repeatedly differs from what the engine reported before and after it was read.
   */
  private static Optional<Finding> termFinding(RunningNode running) throws IOException {
    JournaledNodeProcess process = (JournaledNodeProcess) running.process();
    Optional<Finding> found = Optional.empty();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<AcknowledgedState.State> before = acknowledgedVote(process);
      if (before.isEmpty()) {
        return Optional.empty();
      }
      found = NodeScanner.termFinding(running.directory(), before.get());
      if (found.isEmpty()
          || !before.get().hasSameTermAndVote(acknowledgedVote(process).orElse(before.get()))) {
        return Optional.empty();
      }
      running.pause().accept(RETRY_MS);
    }
    return found;
  }

  /** Empty when the engine does not respond. */
  private static Optional<AcknowledgedState.State> acknowledgedVote(JournaledNodeProcess process) {
    try {
      return Optional.of(Environment.current().join(process.acknowledgedVote()));
    } catch (CompletionException e) {
      LOG.debug("A node did not report its term", e);
      return Optional.empty();
    }
  }

  /** Runs the startup check if the node's acknowledged state exists, or else checks the journal. */
  @Override
  public ScanResult scanFolder(Path folder, ScanOptions options, boolean inUse) throws IOException {
    String name = String.valueOf(folder.getFileName());
    boolean toldOthers = name.matches("n[1-9]") && Files.exists(folder.resolve(name + ".mark"));
    return StableScan.of(
        folder,
        () ->
            toldOthers && !inUse
                ? NodeScanner.scanBeforeStart(new NodeId(name), folder, options, false)
                : JournalScanner.scan(folder, options));
  }

  @Override
  public void prepare(NodeId node, Path directory, ClusterConfig config, boolean scanned)
      throws IOException {
    LastSegment.deleteIfUnwritten(directory);
    try {
      ChecksumWriter.prepareForOpen(directory);
      LastSegment.shrink(directory, config.segmentKb());
    } catch (ChecksumFileDamagedException e) {
      // This only happens without the scan. The next scan will report it.
      LOG.info("The stored checksums of {} are damaged: {}", node, e.getMessage());
    }
  }

  @Override
  public void makeSoleMember(NodeId node, Path directory, long lastIndex, long term)
      throws IOException {
    SurvivorFiles.makeSoleMember(node, directory, lastIndex, term);
  }

  @Override
  public Fact.LogShape survivingLog(NodeId node, Path directory, ScanResult scan)
      throws IOException {
    return SurvivorFiles.survivingLog(node, directory, scan);
  }

  @Override
  public Map<Long, Operation.Put> puts(Path directory, long fromIndex, long toIndex) {
    return new JournalFiles(directory).puts(fromIndex, toIndex);
  }

  @Override
  public Damage damage(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    return JournalCorruptor.corrupt(directory, command, committed, seed);
  }
}
