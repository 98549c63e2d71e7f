package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.primitive.operation.PrimitiveOperation;
import io.atomix.primitive.service.ServiceConfig;
import io.atomix.protocols.raft.ReadConsistency;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.storage.log.entry.CommandEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.OpenSessionEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.utils.serializer.Serializer;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueOperations;
import io.lifeboat.cluster.storage.keyvalue.KeyValueType;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The log of a scripted leader, n1. It starts with two entries of term 1 that open a session. */
final class LeaderLog {
  private static final long TIME = 1_700_000_000_000L;
  private static final long SESSION = 2;
  private static final long TIMEOUT_MS = 60_000;

  private final List<RaftLogEntry> entries = new ArrayList<>();
  private long term = 1;
  private long sequence;

  LeaderLog() {
    byte[] config =
        Serializer.using(new KeyValueType(new ReplicaProbe()).namespace())
            .encode(new ServiceConfig());
    entries.add(new InitializeEntry(term, TIME));
    entries.add(
        new OpenSessionEntry(
            term,
            TIME,
            "client",
            "store",
            KeyValueType.NAME,
            config,
            ReadConsistency.LINEARIZABLE_LEASE,
            TIMEOUT_MS,
            TIMEOUT_MS));
  }

  /** The value that {@link #fill} writes at an index. */
  static String value(long index) {
    return (index + " ").repeat(200);
  }

  LeaderLog elected(long newTerm) {
    term = newTerm;
    entries.add(new InitializeEntry(term, TIME));
    return this;
  }

  LeaderLog put(String key, String value) {
    entries.add(
        new CommandEntry(
            term,
            TIME,
            SESSION,
            ++sequence,
            PrimitiveOperation.operation(
                KeyValueOperations.PUT, KeyValueCodec.encodePut(key, value))));
    return this;
  }

  /** Writes the key {@code k<index>} at each index up to this one. */
  LeaderLog fill(long upTo) {
    while (last() < upTo) {
      put("k" + (last() + 1), value(last() + 1));
    }
    return this;
  }

  LeaderLog voters(String... nodes) {
    return members(Stream.of(nodes).map(node -> member(node, RaftMember.Type.ACTIVE)));
  }

  /** A configuration in which n1 and n3 vote, and the {@link LoneFollower} has this type. */
  LeaderLog withSelfAs(RaftMember.Type type) {
    return members(
        Stream.of(
            member("n1", RaftMember.Type.ACTIVE),
            member("n2", type),
            member("n3", RaftMember.Type.ACTIVE)));
  }

  private LeaderLog members(Stream<RaftMember> members) {
    entries.add(new ConfigurationEntry(term, TIME, new ArrayList<>(members.toList())));
    return this;
  }

  private static RaftMember member(String node, RaftMember.Type type) {
    return new DefaultRaftMember(MemberId.from(node), type, Instant.ofEpochMilli(TIME));
  }

  /** The request that sends the configuration at this index outside the log. */
  ConfigureRequest configuration(int index) {
    return new ConfigureRequest(
        term, "n1", index, TIME, ((ConfigurationEntry) entries.get(index - 1)).members());
  }

  long last() {
    return entries.size();
  }

  /** The entries after an index and up to another, all of them committed. */
  AppendRequest append(long previous, long upTo) {
    return request(
        previous, previous == 0 ? 0 : entries.get((int) previous - 1).term(), upTo, upTo);
  }

  /** The request of a leader that has compacted the previous entry, and so lacks its term. */
  AppendRequest appendAfterCompaction(long previous, long upTo) {
    return request(previous, 0, upTo, last());
  }

  AppendRequest request(long previous, long previousTerm, long upTo, long commitIndex) {
    List<RaftLogEntry> sent = List.copyOf(entries.subList((int) previous, (int) upTo));
    return new AppendRequest(term, "n1", previous, previousTerm, sent, commitIndex);
  }
}
