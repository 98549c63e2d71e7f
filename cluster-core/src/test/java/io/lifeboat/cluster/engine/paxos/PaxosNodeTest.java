package io.lifeboat.cluster.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PaxosNodeTest {
  private final NodeId leader = NodeId.of(1);
  private final PaxosNode node =
      new PaxosNode(
          NodeId.of(2),
          List.of(leader, NodeId.of(2), NodeId.of(3)),
          new Timing(4, 20),
          new PaxosDurableState(),
          new Random(1));

  @Test
  void acceptorThatMissedPhaseOneRecordsItsPromiseOnce() {
    Ballot ballot = Ballot.of(1, leader);
    node.receive(leader, new PaxosMessage.Accept(ballot, 1, Decree.NOTHING, 0));
    node.receive(leader, new PaxosMessage.Accept(ballot, 2, Decree.NOTHING, 0));

    assertThat(node.step().records())
        .containsExactly(
            new DiskRecord.Promised(ballot),
            new DiskRecord.Voted(1, ballot, Decree.NOTHING),
            new DiskRecord.Voted(2, ballot, Decree.NOTHING));
  }

  @Test
  void retriesLostFetchWhileLeaderKeepsSending() {
    for (int slot = 10; slot < 20; slot++) {
      node.receive(
          leader, new PaxosMessage.Accept(Ballot.of(1, leader), slot, Decree.NOTHING, slot - 1));
      node.tick();
    }
    assertThat(node.step().messages())
        .filteredOn(each -> each.message() instanceof PaxosMessage.Fetch)
        .hasSizeGreaterThan(1);
  }
}
