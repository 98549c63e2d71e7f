package io.lifeboat.cluster.engine.paxos;

import static io.lifeboat.cluster.engine.paxos.ScriptedCluster.among;
import static io.lifeboat.cluster.engine.paxos.ScriptedCluster.ofKind;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large messages are sent again when they are lost, but not while they are on their way. */
class ThinLinkTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private long clients;

  @BeforeEach
  void elect() {
    cluster.stand(1);
    cluster.deliver(_ -> true);
  }

  private void proposeLarge() {
    cluster.node(1).propose(new Decree(++clients, 1, "put", Bytes.of(new byte[40_000])));
    cluster.beat(1);
  }

  private int takeAll(Class<? extends PaxosMessage> kind) {
    List<ScriptedCluster.Message> taken = new ArrayList<>();
    cluster.deliver(message -> ofKind(kind).test(message) && !taken.add(message));
    return taken.size();
  }

  private void leaveBehind() {
    for (int i = 0; i < 3; i++) {
      proposeLarge();
      cluster.deliver(among(1, 2, 3));
      cluster.loseAll();
    }
    cluster.beat(1);
    cluster.deliver(among(1, 5).and(ofKind(PaxosMessage.Decided.class).negate()));
  }

  @Test
  void learnerWaitsWhileNothingElseArrives() {
    leaveBehind();
    for (int i = 0; i < 4; i++) {
      cluster.beat(5);
    }

    assertThat(takeAll(PaxosMessage.Fetch.class)).isZero();
  }

  @Test
  void repeatedResponseStartsNoSecondSeries() {
    leaveBehind();
    ScriptedCluster.Message response = cluster.hold(ofKind(PaxosMessage.Decided.class));
    cluster.deliver(response);
    cluster.deliver(response);

    assertThat(takeAll(PaxosMessage.Fetch.class)).isOne();
  }

  @Test
  void learnerAsksAgainWhenHeartbeatsArriveWithoutTheResponse() {
    leaveBehind();
    cluster.loseAll();
    cluster.settle();

    assertThat(cluster.applied(5)).hasSize(3);
  }

  @Test
  void proposalIsRepeatedOnlyAfterALaterHeartbeatWasAnswered() {
    proposeLarge();
    cluster.beat(1);
    assertThat(takeAll(PaxosMessage.Accept.class)).isEqualTo(4);

    cluster.loseAll();
    cluster.settle();
    assertThat(cluster.applied(1)).hasSize(1);
  }

  @Test
  void keptDecreesAreBoundedByTheirSize() {
    leaveBehind();
    PaxosDurableState memory = cluster.node(1).memory();
    memory.trimDecrees(10_000, 50_000);

    assertThat(memory.trimmedSlot()).isEqualTo(2);
    assertThat(memory.decree(3)).isNotNull();
  }
}
