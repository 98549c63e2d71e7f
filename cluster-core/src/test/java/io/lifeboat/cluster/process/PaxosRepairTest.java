package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scans, quarantine and rebuilds in a Paxos cluster. */
@Timeout(600)
@Tag("integration")
class PaxosRepairTest {
  private static final ClusterConfig THREE = Driven.three().withAlgorithm(Algorithm.PAXOS);
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private static void damage(Driven run, NodeId node, FileDamage kind) {
    // It is refused until a record has reached the node.
    run.eventually(() -> new NemesisCommand.DamageFiles(node, kind, 0, 1, false));
  }

  private static void quarantine(Driven run, NodeId node) {
    damage(run, node, FileDamage.FLIP_BITS);
    run.ok(new OperatorCommand.StopNode(node));
    assertThat(run.outcome(new OperatorCommand.StartNode(node)).detail()).contains("quarantined");
  }

  private static String awaitRepair(Driven run, long after, NodeId node) {
    return run.facts
        .awaitAfter(
            after,
            Fact.RepairChanged.class,
            f -> f.node().equals(node) && f.phase() == RepairPhase.COMPLETED)
        .explanation()
        .toString();
  }

  @Test
  void twoQuarantinedNodesOfFiveRejoinAndSustainQuorum() {
    try (Driven run = new Driven(THREE.withSize(5))) {
      quarantine(run, N1);
      quarantine(run, N2);

      run.ok(new NemesisCommand.KillNode(NodeId.of(3), 0));
      assertThat(run.outcome(new OperatorCommand.RebuildNode(N1)).detail())
          .isEqualTo(Explanation.PAXOS_TOO_FEW_VOTERS.of(3, 2).toString());
      run.ok(new OperatorCommand.StartNode(NodeId.of(3)));

      run.eventually(() -> new OperatorCommand.RebuildNode(N1));
      run.ok(new NemesisCommand.FreezeNode(NodeId.of(4), 0));
      assertThat(run.outcome(new OperatorCommand.RebuildNode(N2)).detail())
          .isEqualTo(Explanation.PAXOS_MEMBERS_SILENT.of(N2, "n4").toString());
      run.ok(new NemesisCommand.KillNode(NodeId.of(4), 0));
      run.eventually(() -> new OperatorCommand.RebuildNode(N2));

      run.ok(new NemesisCommand.KillNode(NodeId.of(5), 0));
      run.assertNothingIsLost();
    }
  }

  @Test
  @Tag("slow")
  void rebuildUnderLoadStopsWaitingForSilentMember() {
    try (Driven run = new Driven(THREE.withSize(5).withTime(TimeMode.SIMULATED))) {
      quarantine(run, N2);
      LinkEffect late = LinkEffect.NONE.withDelay(LinkEffect.MAX_DELAY_MS, 0, DelayShape.UNIFORM);
      run.ok(new NemesisCommand.DisturbLinks(Set.of(new Link(N1, N2)), Set.of(), late, 0));

      assertThat(run.outcome(new OperatorCommand.RebuildNode(N2)).detail())
          .isEqualTo(Explanation.PAXOS_NOT_VOTING_YET.of(N2).toString());
    }
  }

  @Test
  void autoRepairsThreadHostedNodes() {
    repairAutomatically(THREE);
  }

  @Test
  @Tag("slow")
  void autoRepairsProcessHostedNodes() {
    repairAutomatically(THREE.withHosting(Hosting.PROCESSES));
  }

  private static void repairAutomatically(ClusterConfig config) {
    try (Driven run = new Driven(config)) {
      quarantine(run, N2);
      run.ok(new SwitchCommand.SetSwitch(SwitchName.AUTO_REPAIR, true));
      assertThat(awaitRepair(run, 0, N2)).isEqualTo(Explanation.PAXOS_REJOINED.of().toString());

      long before = run.facts.lastSequence();
      damage(run, N1, FileDamage.CORRUPT_VOTE);
      run.facts.awaitAfter(
          before,
          Fact.DamageFound.class,
          f -> f.node().equals(N1) && f.occasion() == ScanOccasion.BACKGROUND);
      assertThat(awaitRepair(run, before, N1)).contains("kept its own promises");
      assertThat(run.outcome(new OperatorCommand.ScrubNode(N1)).detail()).startsWith("no damage");

      run.ok(new NemesisCommand.KillNode(NodeId.of(3), 0));
      run.assertNothingIsLost();
    }
  }
}
