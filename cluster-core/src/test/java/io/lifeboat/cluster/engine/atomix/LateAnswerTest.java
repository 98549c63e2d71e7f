package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.protocol.AppendRequest;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.FactWatch;
import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LateAnswerTest {
  private static final NodeId LEADER = NodeId.of(1);
  private static final int HEARTBEATS = 5;

  @TempDir Path data;

  @Test
  void answerFromEarlierTermDoesNotStopHeartbeats() throws IOException {
    ClusterConfig config = ClusterConfig.defaults(62).withSize(3).withTimeouts(60_000, 20);
    NodeId follower = FactWatch.otherThan(LEADER, 3);
    try (GatedCluster cluster = new GatedCluster(config, data, () -> true)) {
      cluster.gate.passAllOthers();
      cluster.startAll();
      cluster.nodes().forEach(node -> cluster.await(new Fact.NodeStarted(node, 0, 0)));
      cluster.gate.hold(LEADER, "append", follower);
      cluster.life(LEADER).startElection().join();
      MessageGate.Held late = cluster.gate.awaitHeld(LEADER, "append", follower);
      cluster.awaitLeader();
      cluster.life(LEADER).stepDown().join();
      cluster.life(LEADER).startElection().join();
      MessageGate.Held next = nextAfter(late, cluster, follower);

      late.release();

      for (int i = 0; i < HEARTBEATS; i++) {
        next.release();
        next = nextAfter(next, cluster, follower);
      }
      assertThat(((AppendRequest) next.message()).term()).isEqualTo(2);
    }
  }

  private static MessageGate.Held nextAfter(
      MessageGate.Held last, GatedCluster cluster, NodeId follower) {
    return Awaitility.await()
        .until(
            () -> cluster.gate.awaitHeld(LEADER, "append", follower), held -> !held.equals(last));
  }
}
