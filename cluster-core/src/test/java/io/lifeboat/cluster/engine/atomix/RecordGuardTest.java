package io.lifeboat.cluster.engine.atomix;

import static io.lifeboat.cluster.engine.atomix.Patience.awaitValue;
import static io.lifeboat.cluster.engine.atomix.Patience.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
@Tag("integration")
class RecordGuardTest {
  private static final int WRITES = 60;

  /** The first is a record with a valid checksum, the second one that cannot be read. */
  @ParameterizedTest
  @EnumSource(names = {"MISDIRECT_RECORD", "FLIP_BITS"})
  void newMemberGetsDamagedRecordFromAnotherNode(FileDamage damage) throws IOException {
    ClusterConfig config =
        ClusterConfig.defaults(29)
            .withSize(3)
            .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      FactWatch facts = new FactWatch(cluster);
      cluster.start().toCompletableFuture().join();
      IntStream.range(0, WRITES)
          .forEach(i -> eventually(cluster, new OperatorCommand.ClientWrite(key(i), "written")));
      Fact.LeaderReady leader = facts.all(Fact.LeaderReady.class).getLast();
      long index =
          facts.await(Fact.NodeLevels.class, f -> f.commitIndex() > WRITES).commitIndex()
              - WRITES / 2;
      eventually(cluster, new NemesisCommand.DamageFiles(leader.node(), damage, index, 1, false));

      NodeId added = NodeId.of(4);
      var _ = cluster.submit(new OperatorCommand.AddNode(added));

      assertThat(facts.await(Fact.RecordWithheld.class, any -> true))
          .isEqualTo(new Fact.RecordWithheld(leader.node(), index));
      facts.await(
          Fact.RepairChanged.class,
          repair -> repair.node().equals(leader.node()) && repair.phase() == RepairPhase.COMPLETED);
      for (int i = 0; i < WRITES; i++) {
        awaitValue(cluster, added, key(i), "written");
      }
    }
  }

  private static String key(int number) {
    return "k%02d".formatted(number);
  }
}
