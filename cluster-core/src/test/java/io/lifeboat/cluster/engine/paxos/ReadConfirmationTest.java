package io.lifeboat.cluster.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadConfirmationTest {
  @Test
  void refusesReadsBeyondLimit() {
    ReadConfirmation reads = new ReadConfirmation(3);
    Outbox outbox = new Outbox(NodeId.of(1), List.of(NodeId.of(1)), new PaxosDurableState());

    for (long read = 0; read <= ReadConfirmation.MAX_WAITING; read++) {
      reads.add(read, outbox);
    }

    assertThat(outbox.drain().refusedReads()).containsExactly((long) ReadConfirmation.MAX_WAITING);
  }
}
