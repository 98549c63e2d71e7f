package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.atomix.cluster.MemberId;
import io.atomix.primitive.operation.OperationId;
import io.atomix.primitive.operation.PrimitiveOperation;
import io.atomix.protocols.raft.ReadConsistency;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.log.entry.CommandEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.OpenSessionEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.utils.serializer.Namespace;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.NodeId;
import java.nio.ByteBuffer;
import java.nio.ReadOnlyBufferException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node can be killed at any moment, so reading its log must not write to it. */
class JournalNamespaceTest {
  private static final Namespace ENGINE = RaftNamespaces.RAFT_STORAGE;

  static Stream<RaftLogEntry> entriesWithStrings() {
    RaftMember member =
        new DefaultRaftMember(MemberId.from("n1"), RaftMember.Type.ACTIVE, Instant.EPOCH);
    return Stream.of(
        command("put"),
        new OpenSessionEntry(
            1, 2, "client", "", null, new byte[0], ReadConsistency.LINEARIZABLE, 3, 4),
        new ConfigurationEntry(1, 2, new ArrayList<>(List.of(member))));
  }

  @ParameterizedTest
  @MethodSource("entriesWithStrings")
  void nodeDecodesEntryWithoutWritingToIt(RaftLogEntry entry, @TempDir Path directory) {
    assertOnlyReads(
        GuardedContext.storage(NodeId.of(1), ClusterConfig.defaults(1), directory).namespace(),
        entry);
  }

  @ParameterizedTest
  @MethodSource("entriesWithStrings")
  void engineAloneWritesToIt(RaftLogEntry entry) {
    assertThatThrownBy(() -> assertOnlyReads(ENGINE, entry))
        .hasRootCauseInstanceOf(ReadOnlyBufferException.class);
  }

  @Property(tries = 200)
  void stringsKeepTheirEncoding(
      @ForAll @CharRange(to = 127) String ascii, @ForAll @CharRange(to = '中') String other) {
    assertOnlyReads(JournalNamespace.NAMESPACE, command(ascii));
    assertOnlyReads(JournalNamespace.NAMESPACE, command(other));
  }

  private static void assertOnlyReads(Namespace namespace, RaftLogEntry entry) {
    byte[] stored = ENGINE.serialize(entry);

    Object decoded = namespace.deserialize(ByteBuffer.wrap(stored).asReadOnlyBuffer());

    assertThat(namespace.serialize(decoded)).isEqualTo(stored);
    assertThat(ENGINE.serialize(namespace.deserialize(stored))).isEqualTo(stored);
  }

  private static RaftLogEntry command(String name) {
    return new CommandEntry(
        1, 2, 3, 4, new PrimitiveOperation(OperationId.command(name), new byte[] {5}));
  }
}
