package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientPlacementTest {
  private static final Set<NodeId> MAJORITY = Set.of(NodeId.of(1), NodeId.of(2));
  private static final NodeId N3 = NodeId.of(3);

  private static Facts split(Set<NodeId> others) {
    return Facts.healthy(3)
        .requested("c1", new PartitionNodes(others, MAJORITY, 30_000))
        .fault("f1", FaultKind.PARTITION, 3, FaultPhase.RUNNING, 30_000L, null, "c1");
  }

  @Test
  void movedPartitionKeepsItsNodesAndItsEnd() {
    Facts facts = split(Set.of(N3, NodeId.CLIENT)).pause(10_000).completed("c1", Outcome.Ok.PLAIN);
    ClientPlacement placement = ClientPlacement.of(facts.state()).orElseThrow();
    assertThat(placement.current().nodes()).containsExactly(N3);

    PartitionNodes moved = placement.commandFor(placement.sides().get(1));
    assertThat(moved.groupA()).containsExactly(N3);
    assertThat(moved.groupB()).containsAll(MAJORITY).contains(NodeId.CLIENT);
    assertThat(moved.durationMs()).isBetween(19_900L, 20_000L);
  }

  @Test
  void choiceNeedsNodesOnBothSidesAndNoDrill() {
    assertThat(ClientPlacement.of(Facts.healthy(3).state())).isEmpty();
    assertThat(ClientPlacement.of(split(Set.of(NodeId.CLIENT)).state())).isEmpty();
    Facts drill =
        split(Set.of(N3)).requested("c2", new LogbookCommand.BeginDrill("d", 1, "{}", null));
    assertThat(ClientPlacement.of(drill.state())).isEmpty();
    drill.requested("c3", new LogbookCommand.EndDrill(LogbookCommand.DrillEnd.DONE));
    assertThat(ClientPlacement.of(drill.state())).isPresent();
  }

  @Test
  void stackedPartitionsShowWhatIsLeftAndMoveTogether() {
    Facts facts =
        split(Set.of(N3, NodeId.CLIENT))
            .requested(
                "c2",
                new PartitionNodes(
                    Set.of(N3), Set.of(NodeId.of(1), NodeId.of(2), NodeId.CLIENT), 0))
            .fault("f2", FaultKind.PARTITION, 3, FaultPhase.RUNNING, null, null, "c2");
    MAJORITY.forEach(node -> facts.cut(node, NodeId.CLIENT));
    ClientPlacement placement = ClientPlacement.of(facts.state()).orElseThrow();

    assertThat(placement.current().name().key().key()).isEqualTo("no-side");
    assertThat(placement.replaced()).containsExactly("f1", "f2");
  }
}
