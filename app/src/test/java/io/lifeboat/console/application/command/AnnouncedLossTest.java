package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnnouncedLossTest {
  @Test
  void readsLostEntriesFromPreview() {
    NodeId leader = NodeId.of(1);
    NodeId behind = NodeId.of(2);
    List<TermRun> runs = List.of(new TermRun(1, 1));
    List<FactRecord> facts = new ArrayList<>();
    Stream.of(
            new Fact.ClusterStarting(
                List.of(leader, behind, NodeId.of(3)), 300, 60, false, 1, EngineKind.ATOMIX, false),
            new Fact.NodeStarted(leader, 0, 0),
            new Fact.NodeStarted(behind, 0, 0),
            new Fact.LogShape(leader, 1, 20, 0, runs),
            new Fact.LogShape(behind, 1, 13, 0, runs),
            new Fact.NodeLevels(leader, 1, leader, 20, 20, 20),
            new Fact.NodeLevels(behind, 1, leader, 13, 13, 13))
        .forEach(fact -> facts.add(new FactRecord(facts.size() + 1L, 0, "n1", null, fact)));

    assertThat(AnnouncedLoss.entries(facts, behind)).isEqualTo(7);
    assertThat(AnnouncedLoss.entries(facts, leader)).isZero();
  }
}
