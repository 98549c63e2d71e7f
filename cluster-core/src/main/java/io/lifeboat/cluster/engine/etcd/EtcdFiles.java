package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.journal.Damage;
import io.lifeboat.cluster.journal.ScanOptions;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recognises the files of etcd. Only etcd itself reads them. */
final class EtcdFiles implements EngineFiles {
  @Override
  public boolean isOwnFile(String path) {
    return path.endsWith(".wal") || Path.of(path).endsWith("member");
  }

  @Override
  public boolean hasLog(Path directory) throws IOException {
    return hasFile(directory.resolve("member/wal"), "*.wal");
  }

  static boolean hasSnapshot(Path directory) throws IOException {
    return hasFile(directory.resolve("member/snap"), "*.snap");
  }

  private static boolean hasFile(Path folder, String glob) throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
      return files.iterator().hasNext();
    }
  }

  @Override
  public ScanResult scanStopped(NodeId node, Path directory, ScanOptions options, boolean tookPart)
      throws IOException {
    throw notRead();
  }

  @Override
  public ScanResult scanRunning(RunningNode running) throws IOException {
    throw notRead();
  }

  @Override
  public ScanResult scanFolder(Path folder, ScanOptions options, boolean inUse) throws IOException {
    throw notRead();
  }

  @Override
  public void prepare(NodeId node, Path directory, ClusterConfig config, boolean scanned) {
    // etcd creates what it needs.
  }

  @Override
  public Damage damage(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    throw notRead();
  }

  private static IOException notRead() {
    return new ExplainedIOException(Explanation.ETCD_OWN_FILES.of());
  }
}
