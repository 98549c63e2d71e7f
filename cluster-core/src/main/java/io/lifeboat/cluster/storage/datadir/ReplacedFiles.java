package io.lifeboat.cluster.storage.datadir;

import com.google.common.io.MoreFiles;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files that a repair or a removal replaces, in numbered folders such as {@code
 * replaced/7-n2}. The oldest ones make room for new ones. If the files cannot be kept, the repair
 * goes on, because a full disk is a reason for repairs.
 */
public final class ReplacedFiles {

  public static final String FOLDER = "replaced";

  static final int MAX_KEPT = 5;

  /** The limit for all folders together. The newest one stays even if it is larger. */
  static final long MAX_BYTES = 256L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(ReplacedFiles.class);
  private static final Pattern NAME = Pattern.compile("[0-9]{1,15}-n[1-9]");

  private ReplacedFiles() {}

  /** Takes all files away from a node that has ended. */
  public static void move(DataDirectory data, NodeId node) throws IOException {
    keep(
        data,
        node,
        (from, to) -> {
          try (var _ = FileLease.acquireForRemoval(from)) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
          }
        });
    data.delete(node);
  }

  /** Keeps a copy of a node's files, before they are changed in place. */
  public static void copy(DataDirectory data, NodeId node) {
    keep(
        data,
        node,
        (from, to) -> {
          try {
            Files.createDirectory(to);
            for (Path file : MoreFiles.listFiles(from)) {
              Files.copy(file, to.resolve(file.getFileName()));
            }
          } catch (IOException e) {
            DataDirectory.deleteRecursively(to);
            throw e;
          }
        });
  }

  private interface Transfer {
    void run(Path from, Path to) throws IOException;
  }

  private static void keep(DataDirectory data, NodeId node, Transfer transfer) {
    Path source = data.of(node);
    try {
      if (!Files.isDirectory(source) || MoreFiles.listFiles(source).isEmpty()) {
        return;
      }
      Path folder = Files.createDirectories(data.root().resolve(FOLDER));
      List<Path> earlier =
          MoreFiles.listFiles(folder).stream()
              .filter(each -> NAME.matcher(each.getFileName().toString()).matches())
              .sorted(Comparator.comparingLong(ReplacedFiles::numberOf).reversed())
              .toList();
      long number = earlier.isEmpty() ? 1 : numberOf(earlier.getFirst()) + 1;
      Path target = folder.resolve(number + "-" + node);
      transfer.run(source, target);
      long bytes = sizeOf(target);
      int count = 1;
      for (Path each : earlier) {
        bytes += sizeOf(each);
        if (++count > MAX_KEPT || bytes > MAX_BYTES) {
          DataDirectory.deleteRecursively(each);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("The old files of {} could not be kept: {}", node, e.toString());
    }
  }

  private static long numberOf(Path folder) {
    String name = folder.getFileName().toString();
    return Long.parseLong(name.substring(0, name.indexOf('-')));
  }

  private static long sizeOf(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
