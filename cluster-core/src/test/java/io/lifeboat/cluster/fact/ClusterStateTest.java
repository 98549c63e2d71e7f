package io.lifeboat.cluster.fact;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStateTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  @Test
  void leaderIsGoneOnceMajorityIsInLaterTerm() {
    ClusterState one = ledByN1().next(new Fact.TermAdvanced(N2, 2), 0);
    ClusterState both = one.next(new Fact.TermAdvanced(N3, 2), 0);

    assertThat(one.leader()).isEqualTo(N1);
    assertThat(both.leader()).isNull();
    assertThat(both.claimant()).isEqualTo(N1);
  }

  @Test
  void leaderIsGoneOnceItReportsLaterTerm() {
    assertThat(ledByN1().next(new Fact.TermAdvanced(N1, 2), 0).leader()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"true, DAMAGED", "false, NOT_KNOWN"})
  void verdictOutlastsRestartOnlyIfStateIsOnDisk(boolean isOnDisk, Integrity afterwards) {
    List<DigestGroup> groups =
        List.of(new DigestGroup("a", List.of(N1, N3)), new DigestGroup("b", List.of(N2)));

    ClusterState restarted =
        ledByN1()
            .with(KnownDamage.none(isOnDisk))
            .next(new Fact.ReplicasDiffer(9, groups, List.of(N2)), 0)
            .next(new Fact.NodeStarting(N2), 0);

    assertThat(restarted.damage().stateOf(N2).integrity()).isEqualTo(afterwards);
  }

  @Test
  void damageDuringRebuildOutlastsIt() {
    Fact damage =
        new Fact.FaultChanged(
            "f1",
            FaultKind.FILES,
            List.of(N2),
            FaultPhase.COMPLETED,
            null,
            Phrase.verbatim("a bit"));
    Fact rebuilt =
        new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null);

    ClusterState after =
        ledByN1()
            .next(damage, 1)
            .next(new Fact.NodeRemoved(N2), 2)
            .next(new Fact.NodeStarting(N2), 3)
            .next(damage, 4)
            .next(rebuilt, 5);

    assertThat(after.damage().injected())
        .containsExactly(new InjectedDamage(FaultKind.FILES, N2, 4));
  }

  private static ClusterState ledByN1() {
    List<NodeId> nodes = List.of(N1, N2, N3);
    ClusterState state = ClusterState.of(Algorithm.RAFT, nodes);
    for (NodeId node : nodes) {
      state =
          state
              .next(new Fact.NodeStarting(node), 0)
              .next(new Fact.NodeStarted(node, 1, 0), 0)
              .next(
                  new Fact.RoleChanged(node, node.equals(N1) ? Role.LEADER : Role.FOLLOWER, 1), 0);
    }
    return state.next(new Fact.LeaderElected(N1, 1), 0);
  }
}
