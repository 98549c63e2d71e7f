package io.lifeboat.console.application.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand.RejoinNode;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import org.junit.jupiter.api.Test;

class NodeRepairTest {
  private static final NodeId N2 = NodeId.of(2);

  private static ConsoleState afterExit(String error) {
    return Facts.healthyEtcd(3)
        .killed(2)
        .add(new Fact.NodeStartRefused(N2, Explanation.ETCD_EXITED.of(error)))
        .state();
  }

  @Test
  void onlyTheIsolatedNodeRejoins() {
    ConsoleState state =
        Facts.healthy(3)
            .fault("f1", FaultKind.ISOLATE, 2, FaultPhase.RUNNING, null)
            .isolated(2, 3)
            .state();

    assertThat(NodeRepair.of(N2, state)).isEqualTo(new RejoinNode(N2));
    assertThat(NodeRepair.of(NodeId.of(3), state)).isNull();
  }

  @Test
  void etcdMemberIsRebuiltOnlyIfItsFilesAreGone() {
    assertThat(NodeRepair.of(N2, afterExit("member 3d54 has already been bootstrapped")))
        .isEqualTo(new RebuildNode(N2));
    assertThat(NodeRepair.of(N2, afterExit("--election-timeout is too small"))).isNull();
  }
}
