package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An idle cluster finds a changed value by itself, and confirms the repair by itself. */
@Timeout(300)
@Tag("integration")
class ChangedPriceTest {
  @ParameterizedTest
  @EnumSource
  void leaderIsOutvotedAndRepaired(Algorithm algorithm) {
    play(algorithm, Placement.THREADS);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void leaderIsOutvotedAndRepairedWithProcesses(Algorithm algorithm) {
    play(algorithm, Placement.PROCESSES);
  }

  private static void play(Algorithm algorithm, Placement placement) {
    try (Driven run = Driven.three(algorithm, placement)) {
      run.ok(new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));
      NodeId victim = run.leader();
      run.ok(NemesisCommand.ChangeState.ofPrice(victim, false));

      Fact.ReplicasDiffer vote =
          run.facts.await(Fact.ReplicasDiffer.class, f -> f.suspects().equals(List.of(victim)));
      run.facts.await(Fact.ValuesSampled.class, f -> holds(f, victim, "900"));
      run.facts.await(
          Fact.ReplicaDigest.class, f -> f.node().equals(victim) && f.index() > vote.index());

      run.eventually(() -> new OperatorCommand.RebuildNode(victim));
      run.facts.await(
          Fact.ReplicasAgree.class, f -> f.nodes().size() == 3 && f.index() > vote.index());
      run.facts.await(
          Fact.ValuesSampled.class, f -> f.index() > vote.index() && holds(f, victim, "100"));
    }
  }

  private static boolean holds(Fact.ValuesSampled sample, NodeId node, String price) {
    return sample.keys().stream()
        .limit(1)
        .flatMap(key -> key.heldBy(node).stream())
        .anyMatch(held -> held.value().equals(price));
  }

  @Test
  void priceOfTheUserIsNotOverwritten() {
    try (Driven run = Driven.three(Algorithm.RAFT, Placement.THREADS)) {
      run.ok(new OperatorCommand.ClientWrite("price", "15"));
      NodeId victim = run.leader();
      assertThat(run.outcome(NemesisCommand.ChangeState.ofPrice(victim, false)).detail())
          .contains("\"95\"", "\"15\"");
      assertThat(run.outcome(NemesisCommand.ChangeState.ofPrice(victim, false)))
          .as("a flip back")
          .isInstanceOf(Outcome.Fail.class);
    }
  }
}
