package io.lifeboat.console.application.training.drill.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import org.junit.jupiter.api.Test;

class CommandNamesTest {
  @Test
  void drillsHaveOneNameForTheFaultsOfANodesEnvironment() {
    assertThat(CommandNames.of(new NemesisCommand.FillDisk(NodeId.of(1), 0))).isEqualTo("hazard");
    assertThat(CommandNames.ALL).contains("kill", "hazard", "fault").doesNotHaveDuplicates();
  }
}
