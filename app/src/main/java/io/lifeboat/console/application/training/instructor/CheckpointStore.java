package io.lifeboat.console.application.training.instructor;

import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.datadir.ReplacedFiles;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * The folder of checkpoints. Each is a folder with a description and the nodes' files, compressed
 * because journals are mostly unused space. A checkpoint gets its name when it is complete, and is
 * verified by its hashes when it is read.
 */
public record CheckpointStore(Path folder) {
  /** The maximum number of checkpoints. */
  public static final int MAX_CHECKPOINTS = 50;

  /** The maximum total size on disk: 2 GiB. */
  public static final long MAX_BYTES = 2L << 30;

  private static final Logger log = LoggerFactory.getLogger(CheckpointStore.class);
  private static final int MAX_DESCRIBED = 16 * 1024 * 1024;
  private static final String DESCRIPTION = "condition.json";
  private static final String UNFINISHED = ".unfinished-";
  private static final String PACKED = ".gz";
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,79}");

  /** The lock belongs to the instance, histories to runs, and private keys are never copied. */
  private static final List<String> LEFT_OUT =
      List.of(ReplacedFiles.FOLDER, "lifeboat.lock", "history", "identities", "audit");

  /** Thrown when there is no space for another checkpoint. */
  public static final class FullException extends IOException {
    private static final long serialVersionUID = 1;

    FullException(String message) {
      super(message);
    }
  }

  /** Thrown when a copy was damaged. */
  public static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedException(String file, String reason) {
      super(file + ": " + reason);
    }
  }

  /**
   * All checkpoints, newest first.
   *
   * @param unreadable the number of folders whose description is missing or cannot be read
   */
  public record Listing(List<ClusterCheckpoint> conditions, List<String> unreadable) {
    public Listing {
      conditions = List.copyOf(conditions);
      unreadable = List.copyOf(unreadable);
    }
  }

  /** Reads the descriptions. */
  public Listing list() throws IOException {
    List<ClusterCheckpoint> found = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    for (Path each : folders()) {
      String id = String.valueOf(each.getFileName());
      if (id.startsWith(UNFINISHED)) {
        continue;
      }
      try {
        found.add(read(each));
      } catch (IOException | JacksonException e) {
        log.warn("The initial condition {} cannot be read: {}", id, e.getMessage());
        unreadable.add(id);
      }
    }
    found.sort(Comparator.comparing(ClusterCheckpoint::takenAt).reversed());
    return new Listing(found, unreadable);
  }

  private List<Path> folders() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(Files::isDirectory).sorted().toList();
    }
  }

  private static ClusterCheckpoint read(Path from) throws IOException {
    ClusterCheckpoint read =
        JsonMappers.INDENTED.readValue(
            TextFile.read(from.resolve(DESCRIPTION), MAX_DESCRIBED), ClusterCheckpoint.class);
    if (read.version() != ClusterCheckpoint.VERSION) {
      throw new IOException("version " + read.version() + " is not known");
    }
    if (!read.id().equals(String.valueOf(from.getFileName())) || !ID.matcher(read.id()).matches()) {
      throw new IOException("its folder is not called " + read.id());
    }
    return read;
  }

  /**
   * Checks whether there is space for another checkpoint.
   *
   * @return the total size on disk
   * @throws FullException when there is no space
   */
  public long requireSpace() throws IOException {
    List<Path> there =
        folders().stream()
            .filter(each -> !String.valueOf(each.getFileName()).startsWith(UNFINISHED))
            .toList();
    long used = 0;
    for (Path each : there) {
      used += size(each);
    }
    if (there.size() >= MAX_CHECKPOINTS || used >= MAX_BYTES) {
      throw new FullException(
          there.size() + " initial conditions take " + used + " bytes; delete one first");
    }
    return used;
  }

  /**
   * Copies the files of a cluster whose nodes are all stopped.
   *
   * @param data the data directory of the cluster
   * @param described everything except the files
   * @throws FullException when there are {@value #MAX_CHECKPOINTS}, or they are too large
   */
  public ClusterCheckpoint save(Path data, ClusterCheckpoint described) throws IOException {
    Files.createDirectories(folder);
    removeUnfinished();
    long used = requireSpace();
    Path part = Files.createDirectory(folder.resolve(UNFINISHED + described.id()));
    try {
      Map<String, ClusterCheckpoint.CopiedFile> files = new TreeMap<>();
      for (Path file : filesOf(data)) {
        String name = name(data, file);
        Path to = part.resolve(name + PACKED);
        Files.createDirectories(parent(to));
        files.put(name, PackedFile.pack(file, to));
      }
      if (used + size(part) > MAX_BYTES) {
        throw new FullException("with this one they would take more than " + MAX_BYTES);
      }
      ClusterCheckpoint whole = with(described, files);
      Files.writeString(part.resolve(DESCRIPTION), JsonMappers.INDENTED.writeValueAsString(whole));
      Files.move(part, folder.resolve(whole.id()), StandardCopyOption.ATOMIC_MOVE);
      return whole;
    } catch (IOException | RuntimeException e) {
      DataDirectory.deleteRecursively(part);
      throw e;
    }
  }

  private static ClusterCheckpoint with(
      ClusterCheckpoint d, Map<String, ClusterCheckpoint.CopiedFile> files) {
    return new ClusterCheckpoint(
        d.version(),
        d.id(),
        d.name(),
        d.takenAt(),
        d.size(),
        d.running(),
        d.term(),
        d.commitIndex(),
        d.electionTimeoutMs(),
        d.heartbeatMs(),
        d.flushOnCommit(),
        d.segmentKb(),
        d.tolerance(),
        d.workload(),
        files);
  }

  private void removeUnfinished() throws IOException {
    for (Path each : folders()) {
      if (String.valueOf(each.getFileName()).startsWith(UNFINISHED)) {
        DataDirectory.deleteRecursively(each);
      }
    }
  }

  private static List<Path> filesOf(Path data) throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !LEFT_OUT.contains(data.relativize(file).getName(0).toString()))
          .sorted()
          .toList();
    }
  }

  private static String name(Path data, Path file) {
    return data.relativize(file).toString().replace('\\', '/');
  }

  private static Path parent(Path file) {
    Path parent = file.getParent();
    return parent == null ? file : parent;
  }

  /**
   * Writes the files into an empty directory.
   *
   * @throws DamagedException when a file is missing or damaged; the directory must then be deleted
   */
  public void restore(ClusterCheckpoint checkpoint, Path to) throws IOException {
    Path from = folder.resolve(checkpoint.id());
    Path root = to.toAbsolutePath().normalize();
    for (Map.Entry<String, ClusterCheckpoint.CopiedFile> each : checkpoint.files().entrySet()) {
      String name = each.getKey();
      Path file = root.resolve(name).normalize();
      if (!file.startsWith(root) || file.equals(root)) {
        throw new DamagedException(name, "not a name below a data directory");
      }
      Files.createDirectories(parent(file));
      PackedFile.unpack(name, from.resolve(name + PACKED), each.getValue(), file);
    }
  }

  /** The size on disk. */
  public long size(ClusterCheckpoint checkpoint) throws IOException {
    return size(folder.resolve(checkpoint.id()));
  }

  private static long size(Path of) throws IOException {
    long bytes = 0;
    try (Stream<Path> all = Files.walk(of)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  /** Deletes a checkpoint with all its files. */
  public void delete(ClusterCheckpoint checkpoint) throws IOException {
    if (ID.matcher(checkpoint.id()).matches()) {
      DataDirectory.deleteRecursively(folder.resolve(checkpoint.id()));
    }
  }

  /** A folder name that is valid on every operating system. */
  static String id(String takenAt) {
    return "c-" + takenAt.replaceAll("[^0-9TZ]", "").toLowerCase(Locale.ROOT);
  }
}
