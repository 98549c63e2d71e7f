package io.lifeboat.cluster.storage.journal;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The SHA-256 of a whole file. */
final class FileHash {
  private FileHash() {}

  static StoredChecksums.FileChecksum of(Path file) throws IOException {
    try (var _ = FileLease.acquireForOpen(file);
        HashingInputStream in =
            new HashingInputStream(Hashing.sha256(), Files.newInputStream(file))) {
      long bytes = in.transferTo(OutputStream.nullOutputStream());
      return new StoredChecksums.FileChecksum(
          file.getFileName().toString(), bytes, in.hash().toString());
    }
  }
}
