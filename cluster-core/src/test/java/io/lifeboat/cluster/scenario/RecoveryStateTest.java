package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryStateTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private final ClusterPicture picture = new ClusterPicture();
  private final RecoveryState state = new RecoveryState(picture);
  private long sequence;

  private void accept(Fact fact) {
    FactRecord record = new FactRecord(++sequence, sequence, FactRecord.CONDUCTOR, null, fact);
    picture.accept(record);
    state.accept(record);
  }

  @Test
  void slowDiskIsTheMachinesOnlyWithoutFault() {
    accept(new Fact.DiskLatency(N1, true, 105));
    assertThat(state.hasSlowDisk()).isTrue();
    accept(new Fact.DiskLatency(N1, false, 5));
    assertThat(state.hasSlowDisk()).isFalse();

    accept(
        new Fact.FaultChanged(
            "f1", FaultKind.SLOW_DISK, List.of(N1), FaultPhase.INJECTING, null, Phrase.EMPTY));
    accept(new Fact.DiskLatency(N1, true, 350));
    assertThat(state.hasSlowDisk()).isFalse();
  }

  @Test
  void slowestRunningMemberShowsProgress() {
    for (NodeId node : List.of(N1, N2)) {
      accept(new Fact.NodeStarted(node, 1, 0));
      long index = 100L * node.number();
      accept(new Fact.NodeLevels(node, 1, N2, index, index, index));
    }
    assertThat(state.lowestAppliedIndex()).isEqualTo(100);

    accept(new Fact.NodeKilled(N1, null));
    assertThat(state.lowestAppliedIndex()).isEqualTo(200);
  }
}
