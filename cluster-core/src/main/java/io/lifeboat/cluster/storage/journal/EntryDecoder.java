package io.lifeboat.cluster.storage.journal;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes entries of the engine's log, which may be damaged. */
final class EntryDecoder {
  private static final Logger LOG = LoggerFactory.getLogger(EntryDecoder.class);

  private EntryDecoder() {}

  /** The term of an entry; null when the bytes are not an entry. */
  static @Nullable Long term(byte[] bytes) {
    return decode(bytes) instanceof RaftLogEntry entry ? entry.term() : null;
  }

  /** The decoded entry; null when the bytes are not an entry. */
  static @Nullable Object decode(byte[] bytes) {
    try {
      return RaftNamespaces.RAFT_STORAGE.deserialize(bytes);
    } catch (RuntimeException e) {
      LOG.debug("{} bytes cannot be decoded", bytes.length, e);
      return null;
    }
  }
}
