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

    click("show-data");
    click("show-files");
    await("the damage", () -> textOf("files-n2").equals("Damaged"));
    click("files-inspect-n2");
    await("the journal", () -> textOf("journal-headline").contains("slots 1 to"));
    assertThat(onFx(() -> isThere("read-records"))).isFalse();
    shot("paxos-files");
    click("files-repair-n2");
    await(
        "n2 follows again",
        () -> state().node(N2).filter(node -> node.role() == Role.FOLLOWER).isPresent());
    await("no damage", () -> !state().detection().isDamaged(N2));
  }
}
