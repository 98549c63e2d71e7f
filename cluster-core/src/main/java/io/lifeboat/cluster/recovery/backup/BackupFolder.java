package io.lifeboat.cluster.recovery.backup;

import io.lifeboat.cluster.detection.replicas.MerkleTree;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.LeafDigests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads backups. It verifies the checksum of every file, of the list of files, and the digest of
 * all entries before it uses them.
 */
public final class BackupFolder {
  private static final Pattern ENTRIES_FILE = Pattern.compile("entries-[0-9]{4,6}\\.jsonl");

  /**
   * The maximum file size. It exceeds any file that is written, and keeps unrelated large files out
   * of memory.
   */
  private static final long LONGEST_FILE = 64L << 20;

  private final Path folder;
  private final BackupManifest manifest;

  private BackupFolder(Path folder, BackupManifest manifest) {
    this.folder = folder;
    this.manifest = manifest;
  }

  /** Receives an entry. */
  @FunctionalInterface
  public interface EntryConsumer {
    void accept(KeyValueEntry entry) throws IOException;
  }

  public static boolean isBackupName(String name) {
    return BackupNames.FORM.matcher(name).matches();
  }

  /** Whether a folder is a backup, even a renamed or a damaged one. */
  public static boolean isBackup(Path folder) {
    return isBackupName(String.valueOf(folder.getFileName()))
        || Files.exists(folder.resolve(BackupManifest.FILE))
        || Files.exists(folder.resolve(BackupManifest.CHECKSUM_FILE));
  }

  /** The names of all backups in a folder, the oldest first. */
  public static List<String> list(Path backups) throws IOException {
    if (!Files.isDirectory(backups)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(backups)) {
      return folders
          .filter(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
          .map(folder -> folder.getFileName().toString())
          .filter(BackupFolder::isBackupName)
          .sorted(BackupNames.OLDEST_FIRST)
          .toList();
    }
  }

  /**
   * Reads a whole backup and verifies every checksum.
   *
   * @throws BackupDamagedException with the name of the file that was changed or is missing
   */
  public static BackupInfo verify(Path folder) throws IOException {
    BackupFolder backup = open(folder);
    backup.read(entry -> {});
    return backup.info();
  }

  /** Reads and verifies only the list of files. {@link #read} verifies the rest. */
  public static BackupFolder open(Path folder) throws IOException {
    String expected =
        BackupFormat.parseChecksumFile(readFile(folder, BackupManifest.CHECKSUM_FILE));
    byte[] manifest = readFile(folder, BackupManifest.FILE);
    if (!BackupFormat.sha256(manifest).equals(expected)) {
      throw new BackupDamagedException(
          BackupManifest.FILE,
          "has another SHA-256 than " + BackupManifest.CHECKSUM_FILE + " says");
    }
    return new BackupFolder(folder, BackupFormat.manifest(manifest));
  }

  public BackupInfo info() {
    return manifest.info(String.valueOf(folder.toAbsolutePath().normalize().getFileName()));
  }

  /** The digest of the state. */
  public String rootDigest() {
    return manifest.root();
  }

  boolean isScheduled() {
    return manifest.scheduled();
  }

  /**
   * Passes on all entries, file by file, each file after it was verified. At the end it verifies
   * the digest of all entries.
   */
  public void read(EntryConsumer use) throws IOException {
    LeafDigests sums = new LeafDigests();
    long keys = 0;
    for (BackupManifest.EntriesFile file : manifest.files()) {
      for (KeyValueEntry entry : readEntries(file)) {
        sums.add(entry.key(), entry.entry());
        keys++;
        use.accept(entry);
      }
    }
    if (keys != manifest.keys() || !MerkleTree.of(sums.leaves()).root().equals(manifest.root())) {
      throw new BackupDamagedException(
          BackupManifest.FILE, "tells of another state than the entries are");
    }
  }

  private List<KeyValueEntry> readEntries(BackupManifest.EntriesFile file) throws IOException {
    if (!ENTRIES_FILE.matcher(file.name()).matches()) {
      throw new BackupDamagedException(BackupManifest.FILE, "names a file that is none of entries");
    }
    byte[] bytes = readFile(folder, file.name());
    if (bytes.length != file.size()) {
      throw new BackupDamagedException(
          file.name(), "has " + bytes.length + " bytes instead of " + file.size());
    }
    if (!BackupFormat.sha256(bytes).equals(file.sha256())) {
      throw new BackupDamagedException(file.name(), "has another SHA-256 than the manifest says");
    }
    List<KeyValueEntry> entries = new ArrayList<>();
    for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n", -1)) {
      if (!line.isEmpty()) {
        entries.add(BackupFormat.parseEntry(file.name(), line));
      }
    }
    return entries;
  }

  private static byte[] readFile(Path folder, String file) throws IOException {
    Path path = folder.resolve(file);
    try {
      if (Files.size(path) > LONGEST_FILE) {
        throw new BackupDamagedException(file, "is longer than any file of a backup");
      }
      return Files.readAllBytes(path);
    } catch (NoSuchFileException e) {
      throw new BackupDamagedException(file, "is missing", e);
    }
  }
}
