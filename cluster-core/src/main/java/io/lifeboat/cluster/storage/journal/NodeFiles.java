package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of one node, by their names. Names of segments and snapshots contain numbers.
 *
 * @param node the node in the names; "" when there are no files
 * @param unwritten a segment that the engine had only created when it was killed or its disk was
 *     full; it is not among the segments
 */
record NodeFiles(
    Path directory,
    String node,
    List<NumberedFile> segments,
    List<NumberedFile> snapshots,
    @Nullable Path unwritten) {
  private static final Pattern SEGMENT = Pattern.compile("(n[1-9])-([0-9]{1,18})\\.log");
  private static final Pattern SNAPSHOT = Pattern.compile("(n[1-9])-([0-9]{1,18})\\.snapshot");
  private static final Pattern OTHER = Pattern.compile("(n[1-9])\\.(meta|conf|vote)");

  /** A file with a number in its name: the id of a segment, or the index of a snapshot. */
  record NumberedFile(Path file, long number) {
    String name() {
      return FileDigits.asciiName(file);
    }
  }

  NodeFiles {
    segments = List.copyOf(segments);
    snapshots = List.copyOf(snapshots);
  }

  static NodeFiles list(Path directory) throws IOException {
    List<NumberedFile> segments = new ArrayList<>();
    List<NumberedFile> snapshots = new ArrayList<>();
    String node = "";
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.sorted().toList()) {
          String name = FileDigits.asciiName(file);
          Matcher segment = SEGMENT.matcher(name);
          Matcher snapshot = SNAPSHOT.matcher(name);
          Matcher other = OTHER.matcher(name);
          if (segment.matches()) {
            segments.add(new NumberedFile(file, Long.parseLong(segment.group(2))));
            node = segment.group(1);
          } else if (snapshot.matches()) {
            snapshots.add(new NumberedFile(file, Long.parseLong(snapshot.group(2))));
            node = node.isEmpty() ? snapshot.group(1) : node;
          } else if (other.matches() && node.isEmpty()) {
            node = other.group(1);
          }
        }
      }
    }
    segments.sort(Comparator.comparingLong(NumberedFile::number));
    snapshots.sort(Comparator.comparingLong(NumberedFile::number));
    boolean hasUnwritten = !segments.isEmpty() && isUnwritten(node, segments.getLast().file());
    Path unwritten = hasUnwritten ? segments.removeLast().file() : null;
    return new NodeFiles(directory, node, segments, snapshots, unwritten);
  }

  /** Only the node's mark can show whether a file of zeros once had acknowledged entries. */
  private static boolean isUnwritten(String node, Path segment) throws IOException {
    if (!Files.exists(segment.resolveSibling(node + ".mark"))) {
      return false;
    }
    try (var _ = FileLease.acquireForOpen(segment);
        InputStream in = new BufferedInputStream(Files.newInputStream(segment))) {
      int next = in.read();
      while (next == 0) {
        next = in.read();
      }
      return next < 0;
    } catch (NoSuchFileException removedMeanwhile) {
      return true;
    }
  }

  /** The engine's file with the term and the vote. */
  Path metaFile() {
    return directory.resolve(node + ".meta");
  }

  /** Lifeboat's own file with the vote. */
  Path promiseFile() {
    return directory.resolve(node + ".vote");
  }

  Path configuration() {
    return directory.resolve(node + ".conf");
  }
}
