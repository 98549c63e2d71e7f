package io.lifeboat.cluster.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.refusal.Refusals;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class DamagedReplicasTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  @Property
  void majorityStaysIntactUnderAnyPermittedDamage(
      @ForAll @IntRange(min = 1, max = 9) int size,
      @ForAll List<@IntRange(min = 1, max = 9) Integer> attempts) {
    DamagedReplicas copies = new DamagedReplicas();
    List<NodeId> members = IntStream.rangeClosed(1, size).mapToObj(NodeId::of).toList();
    for (int attempt : attempts) {
      NodeId node = NodeId.of((attempt - 1) % size + 1);
      if (canDamage(copies, node, cluster(members))) {
        copies.markFilesDamaged(node);
      }
    }
    long sound = members.stream().filter(node -> !copies.damaged().contains(node)).count();
    assertThat(2 * sound).isGreaterThan(size);
  }

  private static ClusterState cluster(List<NodeId> voters) {
    return ClusterState.of(Algorithm.RAFT, voters);
  }

  private static boolean canDamage(DamagedReplicas copies, NodeId node, ClusterState cluster) {
    return Refusals.of(
            CommandType.of(NemesisCommand.WipeDisk.class).createUsual(node, 0),
            cluster.with(KnownDamage.NONE.withDistrusted(copies.damagedOrLeaving())))
        .isEmpty();
  }

  @Test
  void pendingWrongWriteCountsAfterCleanComparison() {
    DamagedReplicas copies = new DamagedReplicas();
    copies.markWrongWritePending(N1);
    copies.markStateIntact(N1);

    assertThat(canDamage(copies, N2, cluster(List.of(N1, N2, NodeId.of(3))))).isFalse();
  }

  @Test
  void tracksStateAndFileDamageSeparately() {
    DamagedReplicas copies = new DamagedReplicas();
    ClusterState members = cluster(List.of(N1, N2, NodeId.of(3)));
    copies.markStateDamaged(N1);
    assertThat(canDamage(copies, N1, members)).as("the same once more").isTrue();
    assertThat(canDamage(copies, N2, members)).isFalse();
    copies.markStateIntact(N1);
    assertThat(canDamage(copies, N2, members)).isTrue();
    copies.markFilesDamaged(N1);
    copies.markStateIntact(N1);
    assertThat(canDamage(copies, N2, members)).isFalse();
    copies.markFilesIntact(N1);
    assertThat(canDamage(copies, N2, members)).isTrue();
  }
}
