package io.lifeboat.cluster.storage.datadir;

import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A quorum recovery in a data directory (decision 30). Until it is {@linkplain #commit committed},
 * the directory belongs to the old cluster. Afterwards every remaining step can be repeated, so the
 * next start completes a recovery that a crash interrupted.
 *
 * @param folder the name of the folder for the old files
 * @param lastIndex the end of the survivor's log
 * @param term the survivor continues with this term or a higher one
 */
public record PendingRecovery(String folder, NodeId survivor, long lastIndex, long term) {

  private static final String KEY = "recovery";
  private static final String PREFIX = "before-recovery-";
  private static final Pattern VALUE =
      Pattern.compile("(" + PREFIX + "[0-9]{1,9}),(n[1-9]),([0-9]{1,18}),([0-9]{1,18})");

  /** Copies the files of the stopped survivor into a new folder, and changes nothing else. */
  public static PendingRecovery prepare(
      DataDirectory data, NodeId survivor, long lastIndex, long term) throws IOException {
    int number = 1;
    while (Files.exists(data.root().resolve(PREFIX + number))) {
      number++;
    }
    Path folder = data.root().resolve(PREFIX + number);
    try (Stream<Path> files = Files.list(data.of(survivor))) {
      Path copies = Files.createDirectories(folder.resolve(survivor.value()));
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = Files.copy(file, copies.resolve(file.getFileName()));
        try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
          DurableFile.flush(channel, /* metadata= */ true);
        }
      }
    } catch (IOException e) {
      DataDirectory.deleteRecursively(folder);
      throw e;
    }
    return new PendingRecovery(PREFIX + number, survivor, lastIndex, term);
  }

  /** The recovery that was committed but not completed, if there is one. */
  public static Optional<PendingRecovery> read(DataDirectory data) throws IOException {
    String noted = DataDirectory.loadProperties(data.root()).getProperty(KEY);
    if (noted == null) {
      return Optional.empty();
    }
    Matcher parts = VALUE.matcher(noted.strip());
    if (!parts.matches()) {
      throw StoredCluster.invalidValue(data.root(), KEY, noted);
    }
    return Optional.of(
        new PendingRecovery(
            parts.group(1),
            new NodeId(parts.group(2)),
            Long.parseLong(parts.group(3)),
            Long.parseLong(parts.group(4))));
  }

  /** Makes the survivor the only member and notes the remaining work, in one atomic write. */
  public void commit(DataDirectory data) throws IOException {
    Properties properties = DataDirectory.loadProperties(data.root());
    properties.setProperty(DataDirectory.MEMBERS, survivor.value());
    properties.setProperty(KEY, folder + "," + survivor + "," + lastIndex + "," + term);
    DataDirectory.store(data.root(), properties);
  }

  /** Moves the files of all other nodes into the folder. */
  public void moveOtherNodes(DataDirectory data) throws IOException {
    Path target = Files.createDirectories(data.root().resolve(folder));
    for (NodeId node : NodeId.ALL) {
      if (!node.equals(survivor) && Files.exists(data.of(node))) {
        try (var _ = FileLease.acquireForRemoval(data.of(node))) {
          Files.move(data.of(node), target.resolve(node.value()), StandardCopyOption.ATOMIC_MOVE);
        }
      }
    }
  }

  /** Call this before the survivor starts, because its log grows from then on. */
  public void markCompleted(DataDirectory data) throws IOException {
    Properties properties = DataDirectory.loadProperties(data.root());
    properties.remove(KEY);
    DataDirectory.store(data.root(), properties);
  }
}
