package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises the files of etcd. Only etcd itself reads them. */
final class EtcdFiles implements EngineFiles {
  private static final Pattern PEER_URLS = Pattern.compile("peerURLs\\W+?\\[([^\\]]{1,500})]");
  private static final int PAGE_BYTES = 4_096;
  private static final int MAX_SNAPSHOT_BYTES = 1 << 20;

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

  /**
   * One page is too short for the two headers of a database, so every version exits and says so.
   */
  static void tearDatabase(Path directory) throws IOException {
    try (FileChannel file =
        FileChannel.open(directory.resolve("member/snap/db"), StandardOpenOption.WRITE)) {
      file.truncate(PAGE_BYTES);
    }
  }

  /**
   * The next start usually fails, but only because a peer knows the member or its log. If no peer
   * answers, or a member that joined later meets a new leader, it can start with an empty log.
   */
  static void deleteLog(Path directory) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory.resolve("member/wal"), "*.wal")) {
      for (Path file : files) {
        Files.deleteIfExists(file); // etcd purges old ones itself
      }
    }
  }

  static boolean hasDatabase(Path directory) {
    return Files.exists(directory.resolve("member/snap/db"));
  }

  /**
   * The members that a restore has written into its snapshot, which has the term 1. They are JSON
   * within JSON there. Empty for other directories.
   */
  static List<String> restoredPeerUrls(Path directory) throws IOException {
    Path folder = directory.resolve("member/snap");
    List<String> urls = new ArrayList<>();
    if (Files.isDirectory(folder) && !Files.exists(directory.resolve(History.MARKER))) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(folder, "0000000000000001-*.snap")) {
        for (Path file : files) {
          try (InputStream in = Files.newInputStream(file)) {
            PEER_URLS
                .matcher(new String(in.readNBytes(MAX_SNAPSHOT_BYTES), StandardCharsets.ISO_8859_1))
                .results()
                .forEach(found -> urls.add(found.group(1).replaceAll("[\\\\\"]", "")));
          }
        }
      }
    }
    return urls.stream().distinct().toList();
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
