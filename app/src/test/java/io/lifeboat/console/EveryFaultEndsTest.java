package io.lifeboat.console;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.ui.side.faults.HealingFixture;
import io.lifeboat.console.ui.side.faults.OfferedFault;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Heal all ends each fault that is not on the strip. It is among the longest slow tests, and this
 * package runs first.
 */
@Tag("slow")
class EveryFaultEndsTest extends HealingFixture {
  static Stream<Arguments> faultsOnThreads() {
    return onEachEngine(OfferedFault.elsewhere(), HealingFixture::canBeSimulated);
  }

  static Stream<Arguments> faultsOnEtcdOrProcesses() {
    return onEachEngine(
        OfferedFault.elsewhere(), (engine, fault) -> !canBeSimulated(engine, fault));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("faultsOnThreads")
  void healAllEndsFault(EngineKind engine, OfferedFault fault) throws Exception {
    assertFaultEnds(engine, fault, TimeMode.SIMULATED);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("faultsOnEtcdOrProcesses")
  void healAllEndsFaultOnEtcdOrProcesses(EngineKind engine, OfferedFault fault) throws Exception {
    assertFaultEnds(engine, fault, TimeMode.REAL);
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void healAllEndsEvenSplitOfChecksums(EngineKind engine) throws Exception {
    start(config(engine).withSize(4).withTime(TimeMode.SIMULATED));
    for (NodeId node : followers().limit(2).toList()) {
      run(new NemesisCommand.ApplyWrongly(node, true, "ledger"));
    }
    run(new OperatorCommand.ClientWrite("ledger", "1250"));
    run(new OperatorCommand.CompareReplicas());
    awaitState(
        "the dispute",
        state ->
            state.detection().difference() != null
                && state.detection().difference().suspects().isEmpty());
    awaitEnd(healAll());
  }
}
