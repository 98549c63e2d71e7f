package io.lifeboat.cluster.storage.journal;

import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The engine's file with the configuration: one byte that says whether there is one, its length,
 * and its bytes.
 */
final class ConfigurationFileValidator {
  private ConfigurationFileValidator() {}

  /** Why the file cannot be read; null when it can, or when there is no configuration. */
  static @Nullable String findProblem(Path path) throws IOException {
    try {
      ByteBuffer file = ByteBuffer.wrap(FileLease.readAllBytes(path));
      if (!file.hasRemaining()) {
        return null;
      }
      byte present = file.get();
      if (present == 0) {
        return null;
      }
      if (present != 1) {
        return "begins with " + present;
      }
      int length = file.getInt();
      if (length < 1 || length > file.remaining()) {
        return length + " bytes of " + file.remaining();
      }
      byte[] bytes = new byte[length];
      file.get(bytes);
      return isDecodable(bytes) ? null : "cannot be decoded";
    } catch (NoSuchFileException neverStarted) {
      return null;
    } catch (BufferUnderflowException e) {
      return "too short";
    }
  }

  private static boolean isDecodable(byte[] bytes) {
    return EntryDecoder.decode(bytes) instanceof Configuration stored
        && stored.members().stream().allMatch(member -> member.memberId().id().matches("n[1-9]"));
  }
}
