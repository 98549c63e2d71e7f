package io.lifeboat.console.ui.pages.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaxosDetectionTest {
  @Test
  void showsColumnsOnlyForPaxosNodeParts() {
    ConsoleState state =
        new Facts()
            .add(
                new Fact.ClusterStarting(
                    List.of(NodeId.of(1)), 500, 100, false, 1, EngineKind.PAXOS, false))
            .state();

    assertThat(FilesModel.parts(state)).containsExactly(FilePart.JOURNAL, FilePart.SEALS);
  }
}
