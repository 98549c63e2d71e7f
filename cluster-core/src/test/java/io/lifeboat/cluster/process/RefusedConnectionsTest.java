package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.runtime.FactWatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
@Tag("integration")
class RefusedConnectionsTest {
  @ParameterizedTest
  @EnumSource
  void onlyRestartedNodesLoseTheirConnectionsWithThreads(Algorithm algorithm) {
    refuseAndRestart(algorithm, Placement.THREADS);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void onlyRestartedNodesLoseTheirConnectionsWithProcesses(Algorithm algorithm) {
    refuseAndRestart(algorithm, Placement.PROCESSES);
  }

  private static void refuseAndRestart(Algorithm algorithm, Placement placement) {
    try (Driven run = Driven.three(algorithm, placement)) {
      NodeId node = run.follower();
      run.ok(new NemesisCommand.RefuseConnections(node, 0));
      run.eventually(() -> new OperatorCommand.LocalRead(node, "k"));
      assertThat(run.facts.all(Fact.LinkCut.class)).isEmpty();

      NodeId other = FactWatch.otherThan(node, 3);
      run.eventually(() -> new OperatorCommand.RestartNode(other, 0));
      run.facts.await(Fact.LinkCut.class, f -> f.from().equals(node));
      run.facts.await(Fact.LinkCut.class, f -> f.from().equals(other));
      run.eventually(() -> new OperatorCommand.LocalRead(node, "k"));
      assertThat(run.facts.all(Fact.LinkCut.class)).hasSize(2);

      run.eventually(() -> new OperatorCommand.RestartNode(node, 0));
      run.facts.await(Fact.ConnectionRefused.class, f -> f.by().equals(node));
      run.awaitFault(FaultKind.CONNECTIONS, FaultPhase.VERIFIED);
      assertThat(run.outcome(new OperatorCommand.LocalRead(node, "k")))
          .isNotInstanceOf(Outcome.Ok.class);

      run.ok(new NemesisCommand.HealAll(""));
      run.eventually(() -> new OperatorCommand.TransferLeadership(node));
      run.assertNothingIsLost();
    }
  }
}
