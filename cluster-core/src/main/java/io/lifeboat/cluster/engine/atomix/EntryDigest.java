package io.lifeboat.cluster.engine.atomix;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.atomix.protocols.raft.storage.log.entry.CloseSessionEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.KeepAliveEntry;
import io.atomix.protocols.raft.storage.log.entry.OpenSessionEntry;
import io.atomix.protocols.raft.storage.log.entry.OperationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.log.entry.SessionEntry;
import io.atomix.protocols.raft.storage.log.entry.TimestampedEntry;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit digest of a log entry: its index, term, kind and all fields, independent of the
 * serialized bytes. It is equal on every node with the same entry. It detects errors but is not
 * secure against an attacker.
 */
final class EntryDigest {
  private static final HashFunction HASH = Hashing.murmur3_128(0x6c6f6773);

  private EntryDigest() {}

  static long of(long index, RaftLogEntry entry) {
    Hasher hash = HASH.newHasher().putLong(index).putLong(entry.term());
    putString(hash, LogEntryFormatter.type(entry));
    if (entry instanceof TimestampedEntry timestamped) {
      hash.putLong(timestamped.timestamp());
    }
    if (entry instanceof SessionEntry session) {
      hash.putLong(session.session());
    }
    switch (entry) {
      case OperationEntry operation -> {
        hash.putLong(operation.sequenceNumber());
        putString(hash, operation.operation().id().id());
        putBytes(hash, operation.operation().value());
      }
      case CloseSessionEntry close -> hash.putBoolean(close.expired()).putBoolean(close.delete());
      case OpenSessionEntry open -> {
        putString(hash, open.memberId());
        putString(hash, open.serviceName());
        putString(hash, open.serviceType());
        putBytes(hash, open.serviceConfig());
        hash.putInt(open.readConsistency().ordinal());
        hash.putLong(open.minTimeout()).putLong(open.maxTimeout());
      }
      case KeepAliveEntry alive -> {
        putLongs(hash, alive.sessionIds());
        putLongs(hash, alive.commandSequenceNumbers());
        putLongs(hash, alive.eventIndexes());
      }
      case ConfigurationEntry configuration -> {
        // The order of a set may change on its way to another node.
        configuration.members().stream()
            .sorted(Comparator.comparing(member -> member.memberId().id()))
            .forEach(member -> {
              putString(hash, member.memberId().id());
              hash.putInt(member.getType().ordinal());
            });
      }
      default -> {
        // An entry without type-specific fields.
      }
    }
    return hash.hash().asLong();
  }

  /** The digest of several entries in their order. */
  static long of(long[] digests, int from, int count) {
    Hasher hash = HASH.newHasher();
    for (int i = 0; i < count; i++) {
      hash.putLong(digests[(from + i) % digests.length]);
    }
    return hash.hash().asLong();
  }

  private static void putString(Hasher hash, String text) {
    putBytes(hash, text.getBytes(StandardCharsets.UTF_8));
  }

  private static void putBytes(Hasher hash, byte @Nullable [] bytes) {
    if (bytes != null) {
      hash.putInt(bytes.length).putBytes(bytes);
    }
  }

  private static void putLongs(Hasher hash, long[] values) {
    hash.putInt(values.length);
    for (long value : values) {
      hash.putLong(value);
    }
  }
}
