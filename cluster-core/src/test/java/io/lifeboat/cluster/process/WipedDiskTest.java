package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.runtime.FactWatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
@Tag("integration")
class WipedDiskTest {
  @ParameterizedTest
  @EnumSource
  void wipedNodeIsQuarantinedUntilRebuiltWithThreads(Algorithm algorithm) {
    wipeAndRebuild(algorithm, Placement.THREADS);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void wipedNodeIsQuarantinedUntilRebuiltWithProcesses(Algorithm algorithm) {
    wipeAndRebuild(algorithm, Placement.PROCESSES);
  }

  private static void wipeAndRebuild(Algorithm algorithm, Placement placement) {
    try (Driven run = Driven.three(algorithm, placement)) {
      NodeId node = run.follower();
      run.ok(new NemesisCommand.WipeDisk(node, false));
      String fault = run.awaitFault(FaultKind.WIPED_DISK, FaultPhase.VERIFIED).id();
      assertThat(run.outcome(new NemesisCommand.WipeDisk(FactWatch.otherThan(node, 3), false)))
          .isEqualTo(new Outcome.Fail(FailReason.UNSAFE, Explanation.LAST_SOUND_FILES.of()));

      long before = run.facts.lastSequence();
      run.ok(new NemesisCommand.RevertFault(fault));
      run.facts.awaitAfter(before, Fact.NodeQuarantined.class, f -> f.node().equals(node));
      assertThat(run.facts.await(Fact.DamageFound.class, f -> f.node().equals(node)).findings())
          .singleElement()
          .matches(finding -> finding.kind() == FindingKind.EMPTY_DISK);
      run.awaitFault(FaultKind.WIPED_DISK, FaultPhase.COMPLETED);

      run.eventually(() -> new OperatorCommand.RebuildNode(node));
      run.assertNothingIsLost();
    }
  }

  @ParameterizedTest
  @EnumSource
  void rebuildEndsTheFault(Algorithm algorithm) {
    try (Driven run = Driven.three(algorithm, Placement.THREADS)) {
      NodeId node = run.leader();
      run.ok(new NemesisCommand.WipeDisk(node, false));
      run.eventually(() -> new OperatorCommand.RebuildNode(node));
      run.awaitFault(FaultKind.WIPED_DISK, FaultPhase.COMPLETED);
      run.eventually(() -> new NemesisCommand.WipeDisk(FactWatch.otherThan(node, 3), false));
      run.assertNothingIsLost();
    }
  }

  @ParameterizedTest
  @EnumSource
  void withoutTheScanTheNodeJoinsWithAnEmptyLog(Algorithm algorithm) {
    try (Driven run = Driven.three(algorithm, Placement.THREADS)) {
      NodeId node = run.follower();
      run.ok(new SwitchCommand.SetSwitch(SwitchName.SCAN_BEFORE_START, false));
      run.ok(new NemesisCommand.WipeDisk(node, false));

      long before = run.facts.lastSequence();
      run.ok(new OperatorCommand.StartNode(node));

      run.facts.awaitAfter(
          before, Fact.NodeStarted.class, f -> f.node().equals(node) && f.term() == 0);
      run.awaitFault(FaultKind.WIPED_DISK, FaultPhase.COMPLETED);
    }
  }
}
