package io.lifeboat.cluster.recovery.backup;

import com.google.common.io.MoreFiles;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;

/**
 * Writes backups. All files are written to a temporary folder and flushed to disk, and the folder
 * gets its name at the end, so that a named backup is complete. It is then read again to verify it.
 */
public final class BackupWriter {
  /** The size at which a new file is started. */
  static final int FILE_BYTES = 4 << 20;

  private static final String UNFINISHED = ".unfinished-";

  private final Path backups;
  private final int fileBytes;

  /**
   * Writes into one folder.
   *
   * @param backups the folder for all backups; created when it is missing
   */
  public BackupWriter(Path backups) {
    this(backups, FILE_BYTES);
  }

  BackupWriter(Path backups, int fileBytes) {
    this.backups = backups;
    this.fileBytes = fileBytes;
  }

  /** The name that the next backup gets. */
  String nextName(Instant created, long index) throws IOException {
    return BackupNames.next(BackupFolder.list(backups), created, index);
  }

  /**
   * Writes the state of one index.
   *
   * @param root the digest of the state, computed from memory
   * @param scheduled whether the backup may be deleted when there are enough newer ones
   */
  public BackupInfo write(
      long index,
      String root,
      SortedMap<String, Versioned> entries,
      Instant created,
      boolean scheduled)
      throws IOException {
    Files.createDirectories(backups);
    clearUnfinished();
    String name = nextName(created, index);
    Path whole = backups.resolve(name);
    if (Files.exists(whole)) {
      throw new FileAlreadyExistsException("there is a backup " + name + " already");
    }
    Path folder = Files.createDirectory(backups.resolve(UNFINISHED + name));
    List<BackupManifest.EntriesFile> files = writeEntries(folder, entries);
    BackupManifest manifest =
        new BackupManifest(
            BackupManifest.FORMAT,
            index,
            entries.size(),
            root,
            created.truncatedTo(ChronoUnit.SECONDS).toString(),
            scheduled,
            files);
    byte[] text = BackupFormat.manifest(manifest);
    DurableFile.write(folder.resolve(BackupManifest.FILE), text);
    DurableFile.write(
        folder.resolve(BackupManifest.CHECKSUM_FILE), BackupFormat.formatChecksumFile(text));
    DurableFile.syncDirectory(folder);
    Files.move(folder, whole, StandardCopyOption.ATOMIC_MOVE);
    DurableFile.syncDirectory(backups);
    return manifest.info(name);
  }

  private List<BackupManifest.EntriesFile> writeEntries(
      Path folder, SortedMap<String, Versioned> entries) throws IOException {
    List<BackupManifest.EntriesFile> files = new ArrayList<>();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Map.Entry<String, Versioned> each : entries.entrySet()) {
      bytes.writeBytes(BackupFormat.formatEntry(each.getKey(), each.getValue()));
      if (bytes.size() >= fileBytes) {
        files.add(writeEntriesFile(folder, files.size() + 1, bytes.toByteArray()));
        bytes.reset();
      }
    }
    if (bytes.size() > 0) {
      files.add(writeEntriesFile(folder, files.size() + 1, bytes.toByteArray()));
    }
    return files;
  }

  private static BackupManifest.EntriesFile writeEntriesFile(Path folder, int number, byte[] bytes)
      throws IOException {
    String name = String.format(Locale.ROOT, "entries-%04d.jsonl", number);
    DurableFile.write(folder.resolve(name), bytes);
    return new BackupManifest.EntriesFile(name, bytes.length, BackupFormat.sha256(bytes));
  }

  /** Deletes the oldest scheduled backups. Manual and damaged backups are kept. */
  public void pruneScheduled(int count) throws IOException {
    List<Path> scheduled = new ArrayList<>();
    for (String name : BackupFolder.list(backups)) {
      Path folder = backups.resolve(name);
      if (isScheduled(folder)) {
        scheduled.add(folder);
      }
    }
    for (Path old : scheduled.subList(0, Math.max(0, scheduled.size() - count))) {
      delete(old);
    }
  }

  /** Deletes a backup, if it exists. */
  void discard(String name) throws IOException {
    Path folder = backups.resolve(name);
    if (Files.isDirectory(folder)) {
      delete(folder);
    }
  }

  private static boolean isScheduled(Path folder) throws IOException {
    try {
      return BackupFolder.open(folder).isScheduled();
    } catch (BackupDamagedException damaged) {
      return false;
    }
  }

  /** Deletes incomplete backups of an earlier process. */
  private void clearUnfinished() throws IOException {
    for (Path folder : MoreFiles.listFiles(backups)) {
      if (folder.getFileName().toString().startsWith(UNFINISHED)) {
        delete(folder);
      }
    }
  }

  /** A backup has no subfolders. */
  private static void delete(Path folder) throws IOException {
    for (Path file : MoreFiles.listFiles(folder)) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(folder);
  }
}
