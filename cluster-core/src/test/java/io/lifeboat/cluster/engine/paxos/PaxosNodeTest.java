package io.lifeboat.cluster.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PaxosNodeTest {
  @Test
  void retriesLostFetchWhileLeaderKeepsSending() {
    NodeId leader = NodeId.of(1);
    PaxosNode node =
        new PaxosNode(
            NodeId.of(2),
            List.of(leader, NodeId.of(2), NodeId.of(3)),
            new Timing(4, 20),
            new PaxosDurableState(),
            new Random(1));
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
