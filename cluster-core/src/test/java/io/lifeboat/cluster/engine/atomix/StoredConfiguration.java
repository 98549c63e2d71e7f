package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The last committed configuration that a node has stored on disk, with which it starts. Read it
 * before a start. If a node starts with a list of voters that differs from the cluster's, the
 * engine adds it at once as a voter, before it has caught up.
 *
 * @param index the log index of the configuration; 0 for the initial one
 */
public record StoredConfiguration(long index, long term, List<Member> members) {
  private static final byte PRESENT = 1;

  public StoredConfiguration {
    members = List.copyOf(members);
  }

  /**
   * Reads it without changing the files.
   *
   * @param directory the directory of the node
   * @return empty when the node has none
   */
  public static Optional<StoredConfiguration> read(NodeId node, Path directory) throws IOException {
    try {
      ByteBuffer file = ByteBuffer.wrap(FileLease.readAllBytes(directory.resolve(node + ".conf")));
      if (!file.hasRemaining() || file.get() != PRESENT) {
        return Optional.empty();
      }
      byte[] bytes = new byte[file.getInt()];
      file.get(bytes);
      Configuration stored = RaftNamespaces.RAFT_STORAGE.deserialize(bytes);
      return Optional.of(
          new StoredConfiguration(
              stored.index(), stored.term(), ConfigurationMonitor.members(stored.members())));
    } catch (NoSuchFileException neverStarted) {
      return Optional.empty();
    } catch (BufferUnderflowException | NegativeArraySizeException e) {
      throw new IOException("the configuration of " + node + " cannot be read", e);
    }
  }
}
