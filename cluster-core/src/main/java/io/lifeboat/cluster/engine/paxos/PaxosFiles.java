package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The files of a Paxos node. */
final class PaxosFiles implements EngineFiles {
  @Override
  public boolean isOwnFile(String path) {
    return path.endsWith(PaxosDisk.FILE);
  }

  @Override
  public boolean hasLog(Path directory) {
    return PaxosHost.hasLog(directory);
  }

  @Override
  public ScanResult scanStopped(NodeId node, Path directory, ScanOptions options, boolean tookPart)
      throws IOException {
    return PaxosScan.of(node, directory, options, tookPart);
  }

  @Override
  public ScanResult scanRunning(RunningNode running) throws IOException {
    ScanOptions options =
        ScanOptions.running(Long.MAX_VALUE).withProgress(running.progress().get());
    return PaxosScan.of(running.node(), running.directory(), options, running.tookPart());
  }

  /** Some node of the cluster has a file, so this one must have one too. */
  @Override
  public ScanResult scanFolder(Path folder, ScanOptions options, boolean inUse) throws IOException {
    String name = String.valueOf(folder.getFileName());
    NodeId node =
        name.matches("n[1-9]") ? new NodeId(name) : PaxosScan.ownerOf(folder).orElse(NodeId.of(1));
    return PaxosScan.of(node, folder, options, true);
  }

  @Override
  public void prepare(NodeId node, Path directory, ClusterConfig config, boolean scanned)
      throws IOException {
    if (!scanned) {
      PaxosDisk.truncateAtDamage(directory, node);
    }
  }

  @Override
  public boolean isDamageDiscarded() {
    return true;
  }

  @Override
  public void wipe(NodeId node, Path directory, List<NodeId> stopped) throws IOException {
    PaxosDisk.wipe(directory, node, stopped);
  }

  @Override
  public Damage damage(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    return PaxosCorruptor.corrupt(directory, command, committed, seed);
  }
}
