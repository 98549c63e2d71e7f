package io.lifeboat.cluster.journal;

import io.lifeboat.cluster.datadir.FileLease;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-256 of a whole file. */
final class FileHash {
  private FileHash() {}

  static StoredChecksums.FileChecksum of(Path file) throws IOException {
    MessageDigest digest = sha256();
    long bytes;
    try (var _ = FileLease.acquireForOpen(file);
        InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      bytes = in.transferTo(OutputStream.nullOutputStream());
    }
    return new StoredChecksums.FileChecksum(
        file.getFileName().toString(), bytes, HexFormat.of().formatHex(digest.digest()));
  }

  /** The hash in hexadecimal. */
  static String of(byte[] bytes) {
    return HexFormat.of().formatHex(sha256().digest(bytes));
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new UncheckedIOException(new IOException("every Java has SHA-256", e));
    }
  }
}
