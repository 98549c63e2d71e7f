package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.impl.DefaultRaftServer;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.partition.impl.RaftServerCommunicator;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.storage.StorageLevel;
import io.atomix.utils.concurrent.ThreadModel;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.storage.journal.LogPrefix;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import io.lifeboat.cluster.storage.keyvalue.KeyValueType;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Shows how the bare engine loses the start of its log without any fault (decision 4). It waits ten
 * seconds before it completes a snapshot.
 */
@Tag("slow")
@Timeout(300)
class EngineSnapshotTest {
  @TempDir Path directory;
  @TempDir Path other;

  @Test
  void bareEngineDeletesSnapshotBothReceivedAndTaken() throws IOException {
    LeaderLog leader = new LeaderLog().fill(200);
    SnapshotImage snapshot = LoneFollower.snapshotOf(leader, 200, other);
    EngineHandlers handlers = new EngineHandlers();
    TcpEndpoints tcp =
        TcpEndpoints.open(Environment.system(), List.of(NodeId.of(1), LoneFollower.NODE));
    try (SerialExecutor timer = Environment.system().newExecutor("timer");
        RaftContext engine =
            bareEngine(
                handlers,
                EndpointServices.of(
                    LoneFollower.NODE,
                    new ClusterNetwork(
                        tcp.addresses(), timer, new RaftMessageClassifier(), () -> 0, 1, 1),
                    tcp))) {
      engine.setElectionTimeout(Duration.ofMinutes(1));
      var _ = new DefaultRaftServer(engine).bootstrap(MemberId.from("n1"), MemberId.from("n2"));
      Awaitility.await()
          .until(() -> handlers.send(leader.append(0, 200), AppendResponse.class).succeeded());
      Awaitility.await().until(() -> engine.getLastApplied() == 200);

      // An idle leader sends its new snapshot to all followers, although they have every entry.
      LoneFollower.parts(snapshot, 1)
          .forEach(request -> handlers.send(request, InstallResponse.class));
      assertThat(LogPrefix.read(directory)).isEqualTo(new LogPrefix(1, 200));
      engine.compact().join();

      assertThat(LogPrefix.read(directory).firstIndex()).isGreaterThan(1);
      assertThat(LogPrefix.read(directory).snapshotIndex()).isZero();
    } finally {
      var _ = tcp.close();
    }
  }

  private RaftContext bareEngine(EngineHandlers handlers, EndpointServices endpoint) {
    return new RaftContext(
        "n2",
        MemberId.from("n2"),
        endpoint.membership(),
        new RaftServerCommunicator(
            RaftProtocolNamespace.PREFIX, RaftProtocolNamespace.SERIALIZER, handlers.network()),
        RaftStorage.builder()
            .withPrefix("n2")
            .withDirectory(directory.toFile())
            .withStorageLevel(StorageLevel.MAPPED)
            .withNamespace(RaftNamespaces.RAFT_STORAGE)
            .withMaxSegmentSize(64 * 1024)
            .withMaxEntrySize(32 * 1024)
            .build(),
        new KeyValueType(new ReplicaProbe()),
        ThreadModel.SHARED_THREAD_POOL.factory("bare-%d", 2, LoggerFactory.getLogger(getClass())),
        true);
  }
}
