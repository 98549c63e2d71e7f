package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

class PaxosRepairWindowTest extends GuiTest {
  private static final NodeId N2 = NodeId.of(2);

  private final EmbeddedCluster cluster =
      new EmbeddedCluster(ClusterConfig.defaults(7).withSize(3).withAlgorithm(Algorithm.PAXOS));

  private Outcome outcome(Command command) {
    return cluster.submit(command).outcome().toCompletableFuture().join();
  }

  @Test
  void quarantinedNodeIsShownAndRebuilt() throws Exception {
    open(cluster, 1_440, 900);
    await(
        "decided slots", () -> state().node(N2).filter(node -> node.commitIndex() > 5).isPresent());
    assertThat(outcome(new StopNode(N2))).isInstanceOf(Outcome.Ok.class);
    assertThat(outcome(new DamageFiles(N2, FileDamage.FLIP_BITS, 0, 1, false)))
        .isInstanceOf(Outcome.Ok.class);
    assertThat(outcome(new StartNode(N2))).isInstanceOf(Outcome.Fail.class);

    press(KeyCode.DIGIT2);
    click("show-detection");
    await(
        "the quarantine",
        () -> isThere("verdict-n2") && textOf("verdict-n2").startsWith("Quarantined"));
    assertThat(onFx(() -> isThere("detection-repair-records"))).isFalse();
    shot("paxos-detection-nodes");
    click("detection-page-journal");
    await("the journal", () -> textOf("journal-headline").contains("slots 1 to"));
    shot("paxos-detection-journal");

    click("detection-page-nodes");
    click("detection-rebuild");
    await(
        "n2 follows again",
        () -> state().node(N2).filter(node -> node.role() == Role.FOLLOWER).isPresent());
    await("no damage", () -> !state().detection().isDamaged(N2));
  }
}
