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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
@Tag("integration")
class SlowDiskTest {
  @ParameterizedTest
  @EnumSource
  void nodeReportsSlowWritesUntilHealedWithThreads(Algorithm algorithm) {
    slowDownAndHeal(algorithm, Placement.THREADS);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void nodeReportsSlowWritesUntilHealedWithProcesses(Algorithm algorithm) {
    slowDownAndHeal(algorithm, Placement.PROCESSES);
  }

  private static void slowDownAndHeal(Algorithm algorithm, Placement placement) {
    try (Driven run = Driven.three(algorithm, placement)) {
      NodeId node = run.follower();
      run.ok(new NemesisCommand.SlowDisk(node, 200, 0));
      run.awaitFault(FaultKind.SLOW_DISK, FaultPhase.VERIFIED);
      run.facts.await(Fact.DiskLatency.class, f -> f.node().equals(node) && f.slow());

      run.eventually(() -> new OperatorCommand.RestartNode(node, 0));
      long restarted = run.facts.lastSequence();
      run.facts.awaitAfter(
          restarted, Fact.DiskLatency.class, f -> f.node().equals(node) && f.writeMs() >= 200);

      run.ok(new NemesisCommand.HealAll(""));
      run.facts.awaitAfter(
          restarted, Fact.DiskLatency.class, f -> f.node().equals(node) && !f.slow());
      run.assertNothingIsLost();
    }
  }

  @ParameterizedTest
  @EnumSource
  void slowMajorityStopsWritesUntilHealed(Algorithm algorithm) {
    try (Driven run = Driven.three(algorithm, Placement.THREADS)) {
      NodeId first = run.follower();
      for (NodeId node : List.of(first, FactWatch.otherThan(first, 3))) {
        run.ok(new NemesisCommand.SlowDisk(node, NemesisCommand.SlowDisk.LONGEST_DELAY_MS, 0));
      }

      assertThat(run.outcome(new OperatorCommand.ClientWrite("late", "v")))
          .isNotInstanceOf(Outcome.Ok.class);

      run.ok(new NemesisCommand.HealAll(""));
      run.assertNothingIsLost();
    }
  }
}
