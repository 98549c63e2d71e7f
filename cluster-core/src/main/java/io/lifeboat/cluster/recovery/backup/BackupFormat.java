package io.lifeboat.cluster.recovery.backup;

import com.google.common.hash.Hashing;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.TextChecksum;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/** The text format of a backup's files, which can be read without this program. */
final class BackupFormat {

  /** The first line is for {@code sha256sum --check}; the second protects the first. */
  private static final Pattern CHECKSUMS =
      Pattern.compile("(([0-9a-f]{64})  manifest\\.json\n)# crc32c ([0-9a-f]{8})\n");

  private BackupFormat() {}

  /** One line in a file of entries. */
  private record Line(String key, String value, long version, long revision) {}

  static byte[] formatEntry(String key, Versioned entry) {
    String text =
        JsonMappers.ONE_LINE.writeValueAsString(
            new Line(key, entry.value(), entry.version(), entry.revision()));
    return (text + "\n").getBytes(StandardCharsets.UTF_8);
  }

  static KeyValueEntry parseEntry(String file, String line) throws BackupDamagedException {
    try {
      Line read = JsonMappers.ONE_LINE.readValue(line, Line.class);
      if (read != null && read.key != null && read.value != null) {
        return new KeyValueEntry(read.key, new Versioned(read.value, read.version, read.revision));
      }
    } catch (JacksonException e) {
      throw new BackupDamagedException(file, "has a line of no entry", e);
    }
    throw new BackupDamagedException(file, "has a line of no entry");
  }

  static byte[] manifest(BackupManifest manifest) {
    return (JsonMappers.INDENTED.writeValueAsString(manifest) + "\n")
        .getBytes(StandardCharsets.UTF_8);
  }

  static BackupManifest manifest(byte[] bytes) throws BackupDamagedException {
    try {
      BackupManifest manifest = JsonMappers.ONE_LINE.readValue(bytes, BackupManifest.class);
      if (manifest != null && manifest.format() == BackupManifest.FORMAT) {
        return manifest;
      }
      throw new BackupDamagedException(
          BackupManifest.FILE, "is of another format than " + BackupManifest.FORMAT);
    } catch (JacksonException e) {
      throw new BackupDamagedException(BackupManifest.FILE, "is no manifest", e);
    }
  }

  static byte[] formatChecksumFile(byte[] manifest) {
    String line = sha256(manifest) + "  " + BackupManifest.FILE + "\n";
    return (line + "# crc32c " + TextChecksum.crc32c(line) + "\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /** The SHA-256 of the manifest, from the file next to it. */
  static String parseChecksumFile(byte[] bytes) throws BackupDamagedException {
    Matcher lines = CHECKSUMS.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
    if (!lines.matches() || !TextChecksum.crc32c(lines.group(1)).equals(lines.group(3))) {
      throw new BackupDamagedException(BackupManifest.CHECKSUM_FILE, "is not as it was written");
    }
    return lines.group(2);
  }

  static String sha256(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes).toString();
  }
}
