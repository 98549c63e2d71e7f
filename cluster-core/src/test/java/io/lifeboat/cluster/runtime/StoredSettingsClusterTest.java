package io.lifeboat.cluster.runtime;

import static io.lifeboat.cluster.runtime.RunningCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A kept cluster is restarted under a stream of writes that one of its settings forbids. */
@Timeout(600)
@Tag("integration")
class StoredSettingsClusterTest {
  private static final PolicySource FROZEN =
      PolicySource.of(
          "frozen",
          PolicyLanguage.PYTHON,
          "def decide(r, h):\n    return 'READ_ONLY' if r.kind == 'WRITE' else 'FULL'\n");

  @TempDir Path data;

  @ParameterizedTest
  @EnumSource
  void noForbiddenWriteIsAcknowledgedAfterRestart(EngineKind engine) {
    ClusterConfig config = RunningCluster.config(engine, data);
    try (RunningCluster first = new RunningCluster(config)) {
      first.awaitWrite("price", "allowed");
      first.force(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON);
    }
    // Without a policy, nothing else holds writes until the first leader is ready.
    try (RunningCluster next = new RunningCluster(config.withTolerance(ToleranceLevel.LOW))) {
      assertRefusesAllWrites(next, Explanation.BECAUSE_OF_SWITCH);
      next.force(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO);
      next.insistOn(level(ServiceLevel.READ_ONLY));
    }
    try (RunningCluster next = new RunningCluster(config)) {
      assertRefusesAllWrites(next, Explanation.BECAUSE_OF_LEVEL);
      next.insistOn(level(null));
      next.carryOut(new NemesisCommand.KillNode(NodeId.of(2), 0));
      next.carryOut(new NemesisCommand.KillNode(NodeId.of(3), 0));
      next.carryOut(
          new SwitchCommand.ForceSwitch(
              DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON, "ada", "", null, true));
    }
    try (RunningCluster next = new RunningCluster(config)) {
      assertRefusesAllWrites(next, Explanation.BECAUSE_OF_SWITCH);
      next.facts.await(
          Fact.DegradeSwitchChanged.class,
          f -> f.position() == SwitchPosition.FORCED_ON && !f.local());
      next.force(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO);
      next.insistOn(new SwitchCommand.ActivatePolicy(FROZEN, "ada"));
      assertRefusesAllWrites(next, Explanation.BECAUSE_OF_POLICY);
    }
    assertThat(data.resolve("lifeboat-cluster.properties")).content().doesNotContain("local.");
    try (RunningCluster next = new RunningCluster(config)) {
      assertRefusesAllWrites(next, Explanation.BECAUSE_OF_POLICY);
    }
    try (RunningCluster next = new RunningCluster(config.withTolerance(ToleranceLevel.LOW))) {
      next.awaitWrite("other", "allowed without a policy");
      next.carryOut(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM));
      assertRefusesAllWrites(next, Explanation.BECAUSE_OF_POLICY);
    }
  }

  @Test
  void readsAreServedAfterRestartWithoutQuorum() throws IOException {
    ClusterConfig config =
        RunningCluster.config(EngineKind.ATOMIX, data).withTolerance(ToleranceLevel.LOW);
    try (RunningCluster first = new RunningCluster(config)) {
      first.awaitWrite("price", "allowed");
      first.force(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON);
      first.carryOut(new OperatorCommand.CompareReplicas());
    }
    DataDirectory.deleteRecursively(data.resolve("n2"));
    DataDirectory.deleteRecursively(data.resolve("n3"));

    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      var _ = cluster.start();
      patiently()
          .untilAsserted(() ->
              assertThat(
                      cluster
                          .submit(new OperatorCommand.ClientRead("price", null))
                          .outcome()
                          .toCompletableFuture()
                          .join()
                          .detail())
                  .startsWith("allowed"));
      assertThat(
              cluster
                  .submit(new OperatorCommand.ClientWrite("price", "new"))
                  .outcome()
                  .toCompletableFuture()
                  .join()
                  .detail())
          .contains(Explanation.BECAUSE_OF_LOADING.of().toString());
    }
  }

  private static Command level(@Nullable ServiceLevel level) {
    return new SwitchCommand.ChooseLevel(level, "ada", "", null, false);
  }

  /** Writes every few milliseconds, until the setting itself is the reason for a refusal. */
  private static void assertRefusesAllWrites(RunningCluster running, Explanation reason) {
    List<CompletableFuture<ClientAnswer>> writes = new ArrayList<>();
    patiently()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          CompletableFuture<ClientAnswer> write = running.put("price", "forbidden");
          writes.add(write);
          return write.getNow(null) instanceof ClientAnswer.Refused(_, Phrase why)
              && why.toString().contains(reason.of().toString())
              && !running.facts.all(Fact.LeaderReady.class).isEmpty();
        });

    assertThat(writes).allMatch(write -> write.join() instanceof ClientAnswer.Refused);
    patiently().until(() -> running.get("price").join() instanceof ClientAnswer.Served);
    assertThat(running.get("price").join())
        .isInstanceOfSatisfying(
            ClientAnswer.Served.class, read -> assertThat(read.value()).isEqualTo("allowed"));
  }
}
