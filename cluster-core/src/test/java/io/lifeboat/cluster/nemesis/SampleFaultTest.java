package io.lifeboat.cluster.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.process.Driven;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fault without a record or a constant of its own, on a real cluster. */
@Tag("integration")
@Timeout(120)
class SampleFaultTest {
  private static final CommandType SAMPLE = CommandType.named("sample-fault").orElseThrow();

  @ParameterizedTest
  @EnumSource(names = {"THREADS", "PROCESSES"})
  void actsInsideItsNodeUntilItIsReverted(Placement placement) {
    try (Driven run = Driven.three(Algorithm.RAFT, placement)) {
      NodeId node = run.follower();
      run.ok(SAMPLE.createUsual(node, 0));

      Fact.FaultChanged verified = await(run, FaultPhase.VERIFIED);
      assertThat(verified.fault()).isEqualTo(FaultKind.OTHER);
      assertThat(verified.kindWord()).isEqualTo("sample-fault");
      assertThat(verified.targets()).containsExactly(node);
      assertThat(run.outcome(SAMPLE.createUsual(node, 0)).detail())
          .isEqualTo(Explanation.FAULT_ALREADY_ACTIVE.with(node));

      run.ok(new NemesisCommand.RevertFault(verified.id()));
      assertThat(await(run, FaultPhase.COMPLETED).id()).isEqualTo(verified.id());
    }
  }

  @Test
  void clusterRefusesUnknownFaultsAndValuesOutOfRange() {
    try (Driven run = new Driven(Driven.three())) {
      for (String word : List.of("no-such-fault", "kill")) {
        Command unknown = new NemesisCommand.InjectFault(word, run.follower(), Map.of(), false, 0);
        assertThat(run.outcome(unknown).detail()).isEqualTo(Explanation.UNKNOWN_FAULT.with(word));
      }
      Command withoutDelay = SAMPLE.create(Arguments.NONE.with(Arguments.NODE, run.follower()));
      assertThat(run.outcome(withoutDelay).detail()).contains("delayMs is not in the range");
    }
  }

  private static Fact.FaultChanged await(Driven run, FaultPhase phase) {
    return run.facts.await(Fact.FaultChanged.class, fault -> fault.phase() == phase);
  }
}
