package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.keyvalue.Versioned;
import io.lifeboat.cluster.text.JsonMappers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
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
      BackupDamagedException damaged = new BackupDamagedException(file, "has a line of no entry");
      damaged.initCause(e);
      throw damaged;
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
      BackupDamagedException damaged =
          new BackupDamagedException(BackupManifest.FILE, "is no manifest");
      damaged.initCause(e);
      throw damaged;
    }
  }

  static byte[] formatChecksumFile(byte[] manifest) {
    String line = sha256(manifest) + "  " + BackupManifest.FILE + "\n";
    return (line + "# crc32c " + crc32c(line) + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  /** The SHA-256 of the manifest, from the file next to it. */
  static String parseChecksumFile(byte[] bytes) throws BackupDamagedException {
    Matcher lines = CHECKSUMS.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
    if (!lines.matches() || !crc32c(lines.group(1)).equals(lines.group(3))) {
      throw new BackupDamagedException(BackupManifest.CHECKSUM_FILE, "is not as it was written");
    }
    return lines.group(2);
  }

  static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  private static String crc32c(String text) {
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(StandardCharsets.ISO_8859_1));
    return String.format(Locale.ROOT, "%08x", checksum.getValue());
  }
}
