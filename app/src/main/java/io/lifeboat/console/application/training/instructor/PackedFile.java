package io.lifeboat.console.application.training.instructor;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A file in a checkpoint: compressed, with its hash. */
final class PackedFile {
  private PackedFile() {}

  static ClusterCheckpoint.CopiedFile pack(Path file, Path to) throws IOException {
    try (HashingInputStream in =
            new HashingInputStream(Hashing.sha256(), Files.newInputStream(file));
        OutputStream out = new GZIPOutputStream(Files.newOutputStream(to), 1 << 16)) {
      long bytes = in.transferTo(out);
      return new ClusterCheckpoint.CopiedFile(bytes, in.hash().toString());
    }
  }

  /**
   * Writes the original file.
   *
   * @param name the name in an error message
   */
  static void unpack(String name, Path packed, ClusterCheckpoint.CopiedFile expected, Path file)
      throws IOException {
    String sha256;
    try (HashingInputStream in =
            new HashingInputStream(
                Hashing.sha256(), new GZIPInputStream(Files.newInputStream(packed), 1 << 16));
        OutputStream out = new BoundedOutput(Files.newOutputStream(file), expected.bytes())) {
      in.transferTo(out);
      sha256 = in.hash().toString();
    } catch (NoSuchFileException e) {
      throw damagedException(name, "it is missing", e);
    } catch (IOException e) {
      throw damagedException(name, String.valueOf(e.getMessage()), e);
    }
    if (!sha256.equals(expected.sha256())) {
      throw new CheckpointStore.DamagedException(
          name, "its SHA-256 is not that of the file that was copied");
    }
  }

  private static CheckpointStore.DamagedException damagedException(
      String name, String reason, IOException cause) {
    CheckpointStore.DamagedException damaged = new CheckpointStore.DamagedException(name, reason);
    damaged.initCause(cause);
    return damaged;
  }

  /** Limits the output, because a small untrusted file could expand to a very large one. */
  private static final class BoundedOutput extends FilterOutputStream {
    private long remainingBytes;

    BoundedOutput(OutputStream out, long most) {
      super(out);
      remainingBytes = most;
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
      remainingBytes -= count;
      if (remainingBytes < 0) {
        throw new IOException("it is longer than the file that was copied");
      }
      out.write(bytes, from, count);
    }
  }
}
