package io.lifeboat.cluster.engine.paxos;

import static io.lifeboat.cluster.engine.paxos.ScriptedCluster.among;
import static io.lifeboat.cluster.engine.paxos.ScriptedCluster.ofKind;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Role;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** n1 still leads and has proposed A for slot 2 to n2, but a higher ballot has decided B there. */
class DeposedLeaderTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private ScriptedCluster.Message lateFetch;

  @BeforeEach
  void depose() {
    cluster.stand(3);
    cluster.deliver(message -> true);
    cluster.propose(3, "first");
    cluster.deliver(among(2, 3, 4, 5));
    cluster.beat(3);
    cluster.deliver(among(2, 3, 4, 5));
    cluster.loseAll();

    cluster.stand(1);
    cluster.deliver(among(1, 3, 4).and(ofKind(PaxosMessage.Fetch.class).negate()));
    lateFetch = cluster.hold(ofKind(PaxosMessage.Fetch.class));
    cluster.propose(1, "A");
    cluster.deliver(among(1, 2));
    cluster.loseAll();

    cluster.stand(3);
    cluster.deliver(among(3, 4, 5));
    cluster.propose(3, "B");
    cluster.deliver(among(3, 4, 5));
    cluster.loseAll();
  }

  private void fetchDecrees() {
    cluster.deliver(lateFetch);
    cluster.deliver(among(1, 3));
    assertThat(cluster.node(1).role()).isEqualTo(Role.LEADER);
    assertThat(cluster.node(1).decidedSlot()).isEqualTo(2);
  }

  private void assertFollowerAppliesB() {
    cluster.deliver(among(1, 2));
    cluster.settle();
    assertThat(cluster.applied(2)).containsEntry(2L, "B");
  }

  @Test
  void heartbeatDoesNotAnnounceFetchedDecree() {
    fetchDecrees();
    cluster.beat(1);
    assertFollowerAppliesB();
  }

  @Test
  void proposalDoesNotAnnounceFetchedDecree() {
    fetchDecrees();
    cluster.propose(1, "C");
    assertFollowerAppliesB();
  }

  @Test
  void heartbeatDoesNotAnnounceFetchedState() {
    cluster.deliver(new ScriptedCluster.Message(3, 1, new PaxosMessage.State(2, Bytes.NONE)));
    cluster.beat(1);
    assertFollowerAppliesB();
  }

  @Test
  void readIsNotConfirmed() {
    fetchDecrees();
    cluster.read(1, 7);
    cluster.beat(1);
    cluster.settle();
    assertThat(cluster.confirmedReads()).isEmpty();
  }
}
