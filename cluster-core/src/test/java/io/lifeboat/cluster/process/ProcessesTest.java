package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.FactWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(600)
@EnabledOnOs(OS.LINUX)
@Tag("integration")
class ProcessesTest {
  @Test
  void sendsRealSignalsAndCleansUp() {
    List<ProcessHandle> processes = new ArrayList<>();
    try (Driven run = new Driven(Driven.three().withHosting(Hosting.PROCESSES))) {
      NodeId first = run.leader();
      ProcessHandle frozen = run.process(first);
      processes.add(frozen);
      run.ok(new NemesisCommand.FreezeNode(first, 0));
      run.until("SIGSTOP", () -> isSuspended(frozen));
      run.assertNothingIsLost();
      NodeId second = FactWatch.otherThan(first, 3);
      run.process(second).destroyForcibly();
      assertThat(run.facts.await(Fact.NodeDied.class, f -> true))
          .isEqualTo(new Fact.NodeDied(second, Explanation.EXIT_BY_SIGNAL.of(9)));
      run.facts
          .all(Fact.ProcessFigures.class)
          .forEach(f -> ProcessHandle.of(f.pid()).ifPresent(processes::add));
      assertThat(run.facts.seen()).extracting(FactRecord::atMicros).isSorted();
    }
    assertThat(processes).noneMatch(ProcessHandle::isAlive);
  }

  private static String status(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid() + "/status"));
    } catch (IOException gone) {
      return "(zombie)";
    }
  }

  private static boolean isSuspended(ProcessHandle process) {
    return status(process).contains("(stopped)");
  }

  @Test
  void suspendedNodeAndFilesDoNotOutliveKilledParent() throws Exception {
    CompletableFuture<String> hello = new CompletableFuture<>();
    ChildProcess agent =
        new ChildProcess("agent", JavaCommand.of(Agent.class, "agent", 160 << 20), hello::complete);
    try {
      Path root =
          Path.of(((AgentMessage.Hello) LineJson.read(hello.get(), AgentMessage.class)).root());
      agent.input().send(LineJson.write(new AgentMessage.Start(1, NodeId.of(1), 160 << 20)));
      agent.input().send(LineJson.write(new AgentMessage.Signal(1, Machine.Signal.STOP)));
      Poller poller = new Poller(Environment.system(), Driven.PATIENCE);
      poller.until("SIGSTOP", () -> agent.handle().children().anyMatch(ProcessesTest::isSuspended));
      List<ProcessHandle> children = agent.handle().children().toList();
      assertThat(root).exists();
      agent.handle().destroyForcibly();
      poller.until(
          "the end of all",
          () ->
              Files.notExists(root)
                  && children.stream().allMatch(child -> status(child).contains("(zombie)")));
    } finally {
      agent.close(Duration.ZERO);
    }
  }

  @Test
  void fullDiskIsRevertedEvenIfItEndsTheNodeAtOnce(@TempDir Path programs) throws IOException {
    // As on a busy machine, a write fails before the node hears that the limit is set.
    Path slow =
        Files.writeString(
            programs.resolve("prlimit"), "#!/bin/sh\nPATH=${PATH#*:} prlimit \"$@\" && sleep 1\n");
    assertThat(slow.toFile().setExecutable(true)).isTrue();
    List<String> agent =
        new ArrayList<>(List.of("env", "PATH=" + programs + ":" + System.getenv("PATH")));
    agent.addAll(JavaCommand.of(Agent.class, "agent", 160 << 20));
    Host host = new Host("a", "127.0.0.1", freePort() - 1, agent, List.of());

    try (Driven run =
        new Driven(
            Driven.three()
                .withSize(1)
                .withAlgorithm(Algorithm.PAXOS)
                .withHosting(Hosting.on(List.of(host))))) {
      run.ok(new NemesisCommand.FillDisk(NodeId.of(1), 0));
      run.facts.await(Fact.NodeDied.class, any -> true);

      run.ok(new NemesisCommand.HealAll(""));

      run.assertNothingIsLost();
    }
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void hostRefusesStrangerAtEveryLevel(Algorithm algorithm) throws IOException {
    List<String> agent = JavaCommand.of(Agent.class, "agent", 160 << 20);
    Hosting hosting =
        Hosting.on(List.of(new Host("a", "127.0.0.1", freePort() - 1, agent, List.of())));
    NemesisCommand stranger = new NemesisCommand.Stranger(NodeId.of(1), 0);
    String refusal = Explanation.STRANGER_REFUSED.of(NodeId.of(1)).toString();

    try (Driven run =
        new Driven(Driven.three().withSize(1).withAlgorithm(algorithm).withHosting(hosting))) {
      assertThat(run.outcome(stranger).detail()).isEqualTo(refusal);
      for (ToleranceLevel level : List.of(ToleranceLevel.values()).reversed()) {
        run.ok(new SwitchCommand.SetTolerance(level));
        run.served();
        assertThat(run.outcome(stranger).detail()).as("at %s", level).isEqualTo(refusal);
      }
      assertThat(run.facts.all(Fact.Certificates.class)).noneMatch(f -> f.all().isEmpty());
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Test
  void reportsHostWithoutLifeboatInstalled() {
    Host host =
        new Host(
            "b",
            "127.0.0.1",
            27_400,
            List.of("/bin/sh", "-c", "no-such-lifeboat agent"),
            List.of());
    assertThatThrownBy(() -> new RemoteMachine(host).awaitReady())
        .hasMessage(Explanation.HOST_WITHOUT_LIFEBOAT.of("b").toString());
  }

  @Test
  void estimatesClockOffsetFromShortestRoundTrip() {
    ClockEstimate clock = new ClockEstimate();
    clock.add(new AgentMessage.Time(0, 5_090_000, 0), 100_000, 0);
    clock.add(new AgentMessage.Time(200_000, 5_202_000, 902), 204_000, 204);
    assertThat(clock.best()).isEqualTo(new ClockEstimate.Sample(5_000_000, 700, 2_000));
  }

  @Test
  void externallyStoppedProcessCountsAsLostUntilHealAll() throws Exception {
    try (Driven run = new Driven(Driven.three().withHosting(Hosting.PROCESSES))) {
      NodeId stopped = run.follower();
      String signal = "kill -STOP " + run.process(stopped).pid();
      assertThat(new ProcessBuilder("sh", "-c", signal).start().waitFor()).isZero();

      run.facts.await(Fact.NodeAnswering.class, f -> f.node().equals(stopped) && !f.answers());
      assertThat(run.outcome(new OperatorCommand.TransferLeadership(stopped)))
          .isInstanceOf(Outcome.Fail.class);
      run.ok(new NemesisCommand.HealAll(""));

      run.facts.await(Fact.NodeAnswering.class, f -> f.node().equals(stopped) && f.answers());
      run.assertNothingIsLost();
    }
  }
}
