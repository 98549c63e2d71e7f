package io.lifeboat.cluster.engine.paxos;

import static io.lifeboat.cluster.engine.paxos.ScriptedCluster.among;
import static io.lifeboat.cluster.engine.paxos.ScriptedCluster.ofKind;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.paxos.ScriptedCluster.Message;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each case is a schedule in which a simpler way to rejoin would be unsafe. n1 leads at first. */
class RejoinTest {
  private static final Predicate<Message> REJOINING =
      ofKind(PaxosMessage.RejoinRequest.class).or(ofKind(PaxosMessage.RejoinResponse.class));

  private final ScriptedCluster cluster = new ScriptedCluster();

  @BeforeEach
  void elect() {
    cluster.stand(1);
    cluster.deliver(message -> true);
  }

  private void askAmong(int node, Integer... group) {
    cluster.beat(node);
    cluster.deliver(among(group).and(REJOINING));
  }

  @Test
  void wipedNodeCatchesUpWithoutDisruptingLeader() {
    cluster.propose(1, "A");
    cluster.settle();
    Ballot ballot = cluster.node(1).ballot();

    cluster.wipe(2, 100);
    cluster.settle();

    assertThat(cluster.node(2).role()).isEqualTo(Role.FOLLOWER);
    assertThat(cluster.applied(2)).isEqualTo(Map.of(1L, "A"));
    assertThat(cluster.node(1).ballot()).isEqualTo(ballot);
  }

  @Test
  void wipedNodeNeverAcceptsConfirmsPromisesOrCampaigns() {
    cluster.wipe(2, 100);

    cluster.propose(1, "A");
    cluster.read(1, 7);
    cluster.deliver(among(1, 2, 3));
    assertThat(cluster.applied(1)).isEmpty();
    assertThat(cluster.confirmedReads()).isEmpty();

    cluster.stand(4);
    cluster.stand(2);
    cluster.deliver(among(2, 4, 5));
    assertThat(cluster.node(4).role()).isEqualTo(Role.CANDIDATE);
    assertThat(cluster.node(2).role()).isEqualTo(Role.PROMOTABLE);
  }

  @Test
  void honorsPromiseKnownOnlyToCandidate() {
    cluster.stand(5);
    cluster.deliver(among(2, 5));
    cluster.loseAll();
    cluster.wipe(2, 100);

    askAmong(2, 1, 2, 3, 4);
    assertThat(cluster.node(2).role()).isEqualTo(Role.PROMOTABLE);

    askAmong(2, 1, 2, 3, 4, 5);
    assertThat(cluster.node(2).role()).isEqualTo(Role.FOLLOWER);
    assertThat(cluster.node(2).ballot()).isEqualTo(cluster.node(5).ballot());
  }

  @Test
  void rejoinRequiresMajorityButNotStoppedMembers() {
    cluster.wipe(2, 100, 4, 5);
    askAmong(2, 1, 2, 3);
    assertThat(cluster.node(2).role()).isEqualTo(Role.PROMOTABLE);

    askAmong(2, 1, 2, 3, 4);
    assertThat(cluster.node(2).role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void decreeSurvivesLeaderWipeDuringFirstRound() {
    cluster.propose(1, "A");
    cluster.deliver(among(1, 2));
    Message lateAccept = cluster.hold(among(1, 3));
    cluster.loseAll();
    cluster.wipe(2, 100);
    askAmong(2, 2, 3, 4, 5);
    cluster.deliver(lateAccept);
    cluster.deliver(among(1, 3));
    assertThat(cluster.applied(1)).containsEntry(1L, "A");
    cluster.loseAll();

    cluster.wipe(1, 200);
    askAmong(2, 1, 2);
    cluster.deliver(REJOINING);
    cluster.stand(4);
    cluster.deliver(among(2, 4, 5));
    cluster.propose(4, "B");
    cluster.deliver(among(2, 4, 5));

    assertThat(cluster.applied(4)).isEqualTo(Map.of(1L, "A", 2L, "B"));
  }

  @Test
  void ignoresPromisesForBallotFromBeforeWipe() {
    cluster.stand(2);
    Ballot unsuccessful = cluster.node(2).ballot();
    Message toThird = cluster.hold(among(2, 3));
    Message toFourth = cluster.hold(among(2, 4));
    cluster.loseAll();
    cluster.wipe(2, 100);
    askAmong(2, 1, 2, 3, 4, 5);
    cluster.stand(2);
    cluster.loseAll();
    assertThat(cluster.node(2).ballot()).isEqualTo(unsuccessful);

    cluster.deliver(toThird);
    cluster.deliver(toFourth);
    cluster.deliver(ofKind(PaxosMessage.Promise.class));

    assertThat(cluster.node(2).role()).isEqualTo(Role.CANDIDATE);
  }

  @Test
  void ignoresResponsesFromBeforeRestart() {
    cluster.wipe(2, 100, 1, 3, 4, 5);
    cluster.beat(2);
    cluster.deliver(ofKind(PaxosMessage.RejoinRequest.class));

    cluster.restart(2, DiskRecords.replay(cluster.node(2).memory().toCompactedRecords(Bytes.NONE)));
    cluster.deliver(REJOINING);

    assertThat(cluster.node(2).role()).isEqualTo(Role.PROMOTABLE);
    assertThat(cluster.node(2).memory().pendingWipe().stopped()).contains(NodeId.of(5));
  }
}
