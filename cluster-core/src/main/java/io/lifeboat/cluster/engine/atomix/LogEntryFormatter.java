package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.entry.CloseSessionEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.KeepAliveEntry;
import io.atomix.protocols.raft.storage.log.entry.OpenSessionEntry;
import io.atomix.protocols.raft.storage.log.entry.OperationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.log.entry.SessionEntry;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;

/** Describes a log entry in English. */
final class LogEntryFormatter {
  private LogEntryFormatter() {}

  /** The engine's name for this kind of entry: {@code Command}, {@code KeepAlive} … */
  static String type(RaftLogEntry entry) {
    String name = entry.getClass().getSimpleName();
    return name.endsWith("Entry") ? name.substring(0, name.length() - "Entry".length()) : name;
  }

  static String summary(long index, RaftLogEntry entry) {
    return switch (entry) {
      case OperationEntry operation ->
          KeyValueCodec.describeOperation(
              operation.operation().id().id(), operation.operation().value());
      case InitializeEntry initialize -> "initialize term " + initialize.term();
      case ConfigurationEntry configuration ->
          "configuration of " + formatCount(configuration.members().size(), "member");
      case OpenSessionEntry _ -> "open session " + index;
      case CloseSessionEntry close ->
          (close.expired() ? "end expired session " : "close session ") + close.session();
      case KeepAliveEntry alive ->
          "keep-alive of " + formatCount(alive.sessionIds().length, "session");
      case SessionEntry session -> type(session) + " of session " + session.session();
      default -> type(entry);
    };
  }

  private static String formatCount(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
