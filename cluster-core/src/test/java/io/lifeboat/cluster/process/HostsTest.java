package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ToleranceLevel;
import java.net.ConnectException;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(900)
class HostsTest {
  @Test
  void survivesCablePullAndHostLossWithoutDataLoss() {
    try (Namespaces hosts = new Namespaces();
        Driven run =
            new Driven(
                Driven.three().withTolerance(ToleranceLevel.HIGH).withHosting(hosts.hosting()))) {
      NodeId first = run.leader();
      hosts.cable(first, false);
      run.until("another leader", () -> !run.leader().equals(first));
      run.served();
      hosts.cable(first, true);
      NodeId second = run.leader();
      Host lost = hosts.hosting().of(second).orElseThrow();
      ProcessHandle process = run.process(second);
      ProcessHandle agent = process.parent().orElseThrow();
      run.ok(new NemesisCommand.LoseHost(second, 0));
      process.onExit().join();
      assertThatThrownBy(
              () -> new Socket(lost.address(), lost.basePort() + second.number()).close())
          .isInstanceOf(ConnectException.class);
      // The quorum now needs the node whose cable was out.
      run.served();
      agent.destroy();
      agent.onExit().join();
      run.until(
          "a start on a host without the files",
          () ->
              run.outcome(new OperatorCommand.StartNode(second))
                  .detail()
                  .contains(Explanation.HOST_KEPT_NOTHING.of().toString()));
      run.until(
          "a rebuild without a command",
          () ->
              run.facts.all(Fact.RepairChanged.class).stream()
                  .anyMatch(repair -> repair.phase() == RepairPhase.COMPLETED));
      assertThat(run.facts.all(Fact.DamageFound.class)).isEmpty();
      assertThat(run.outcome(new OperatorCommand.ScrubNode(second)).detail())
          .isEqualTo(Explanation.FILES_ELSEWHERE.of().toString());
      assertThat(run.facts.all(Fact.HostClock.class).getLast())
          .matches(
              clock -> Math.abs(clock.aheadMicros()) <= clock.errorMicros() + 1_000,
              "the same clock");
      run.assertNothingIsLost();
    }
  }
}
