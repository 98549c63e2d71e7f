package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node's request to join or to vote reaches the leader after that node was removed. */
@Timeout(120)
@Tag("integration")
class LateJoinTest {
  private static final NodeId LEADER = NodeId.of(1);
  private static final NodeId FOLLOWER = NodeId.of(2);
  private static final NodeId REMOVED = NodeId.of(3);

  @TempDir Path data;
  private GatedCluster cluster;
  private RaftServerProtocol late;
  private JoinRequest startUp;

  @BeforeEach
  void removeNodeWhoseStartUpRequestIsHeld() throws IOException {
    ClusterConfig config = ClusterConfig.defaults(29).withSize(3).withTimeouts(1_000, 50);
    cluster = new GatedCluster(config, data, () -> true);
    cluster.gate.passAllOthers();
    for (NodeId to : cluster.nodes()) {
      cluster.gate.hold(FOLLOWER, "poll", to);
      cluster.gate.hold(REMOVED, "poll", to);
      cluster.gate.hold(REMOVED, "join", to);
      cluster.gate.hold(to, "join", REMOVED); // it would forward them on the same route
      cluster.gate.hold(REMOVED, "reconfigure", to);
    }
    cluster.startAll();
    cluster.awaitAllUpTo(cluster.awaitLeader());
    late = cluster.gate.forwardedBy(FOLLOWER);
    startUp = (JoinRequest) cluster.gate.awaitHeld(REMOVED, "join", LEADER).message();
    remove();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void startUpRequestDoesNotAddRemovedVoter() {
    RaftResponse answer = late.join(ClusterNetwork.memberId(LEADER), startUp).join();

    assertThat(cluster.life(LEADER).hasMember(REMOVED).join()).isFalse();
    assertThat(answer.status()).isEqualTo(RaftResponse.Status.ERROR);
  }

  @Test
  void requestsOfEarlierProcessesDoNotPromoteLearner() throws IOException {
    cluster.gate.pass(REMOVED, "join", LEADER);
    var _ = addAgain();
    MessageGate.Held promotion = cluster.gate.awaitHeld(REMOVED, "reconfigure", LEADER);
    remove();
    CompletableFuture<Void> votes = addAgain();
    int before = cluster.facts().size();

    late.join(ClusterNetwork.memberId(LEADER), startUp).join();
    late.reconfigure(ClusterNetwork.memberId(LEADER), (ReconfigureRequest) promotion.message())
        .join();

    // The answer follows the leader's report of its configuration.
    assertThat(cluster.life(LEADER).hasMember(REMOVED).join()).isTrue();
    assertThat(cluster.facts().stream().skip(before))
        .noneMatch(fact ->
            fact instanceof Fact.ConfigurationChanged change
                && change.members().contains(new Member(REMOVED, MemberType.VOTER)));

    cluster.gate.pass(REMOVED, "reconfigure", LEADER);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          cluster.life(REMOVED).sample();
          return votes.isDone();
        });
    assertThat(votes).isCompleted();
  }

  /** The leader refuses while it answers a request to join. */
  private void remove() {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(() -> cluster.life(LEADER).removeMember(REMOVED).join());
  }

  /** Returns when the node is a learner, with a future that completes when it votes. */
  private CompletableFuture<Void> addAgain() throws IOException {
    CompletableFuture<Void> votes = cluster.openEmpty(REMOVED).joinAsLearner(List.of(LEADER), null);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> cluster.life(LEADER).hasMember(REMOVED).join());
    return votes;
  }
}
