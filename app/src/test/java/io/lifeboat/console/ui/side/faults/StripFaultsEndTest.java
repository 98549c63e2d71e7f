package io.lifeboat.console.ui.side.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.ui.shell.status.Healed;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Heal all ends each fault of the strip. It is a long test, and this package runs early. */
@Tag("integration")
class StripFaultsEndTest extends HealingFixture {
  static Stream<Arguments> stripFaults() {
    return onEachEngine(OfferedFault.onStrip(), (_, _) -> true);
  }

  @ParameterizedTest
  @MethodSource("stripFaults")
  void stripFaultEnds(EngineKind engine, OfferedFault fault) throws Exception {
    assertFaultEnds(engine, fault, TimeMode.REAL);
  }

  @Test
  void policyThatRefusesWritesIsNamedAndReset() throws Exception {
    start(config(EngineKind.ATOMIX).withSize(3));
    String script = "function decide(r, h) return r.kind == 'WRITE' and 'SHED' or 'FULL' end";
    run(
        new SwitchCommand.ActivatePolicy(
            PolicySource.of("closed", PolicyLanguage.LUA, script), "Ada"));
    awaitState("the refusal", state -> Healed.band(state).equals("No writes"));

    HealingProcedure healing = healAll();
    Headline report = healing.headline(latest(), 0);
    assertThat(english(report.sentence())).isEqualTo("Not healed: the policy refuses all writes.");
    run(Objects.requireNonNull(RecoveryPlan.of(latest()).nextAction().orElseThrow().command()));
    awaitEnd(healing);
  }

  @Test
  void findsPlantedHealingThatLeavesWrongReplica() {
    ConsoleState left =
        Facts.healthy(3)
            .pause(5_000)
            .digest(1, 9, "aaaa")
            .digest(2, 9, "aaaa")
            .digest(3, 9, "bbbb")
            .add(
                new Fact.ReplicasDiffer(
                    9,
                    List.of(
                        new DigestGroup("aaaa", List.of(NodeId.of(1), NodeId.of(2))),
                        new DigestGroup("bbbb", List.of(NodeId.of(3)))),
                    List.of(NodeId.of(3))))
            .state();

    assertThat(Healed.problems(left, "Back to normal."))
        .containsExactly(
            "alarm replica-differs/n3",
            "alarm safety-broken/state-machine-safety",
            "band At risk",
            "lost writes not known",
            "checksums not equal");
  }
}
