package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A real cluster with an outside client. It is skipped if its engine is not installed. */
final class RunningCluster implements AutoCloseable {
  final EmbeddedCluster cluster;
  final FactWatch facts;

  RunningCluster(ClusterConfig config) {
    assumeTrue(Engine.of(config.engine()).unavailableReason().isEmpty());
    cluster = new EmbeddedCluster(config);
    facts = new FactWatch(cluster);
    cluster.start().toCompletableFuture().join();
  }

  /** Three idle nodes that keep their files here. */
  static ClusterConfig config(EngineKind engine, Path data) {
    return ClusterConfig.defaults(130)
        .withEngine(engine)
        .withSize(3)
        .withTimeouts(1_000, 100)
        .withTolerance(ToleranceLevel.MEDIUM)
        .withDataDirectory(data)
        .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
  }

  static ConditionFactory patiently() {
    return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInSameThread();
  }

  Outcome run(Command command) {
    return cluster.submit(command).outcome().toCompletableFuture().join();
  }

  void carryOut(Command command) {
    assertThat(run(command)).as("%s", command).isInstanceOf(Outcome.Ok.class);
  }

  /** For a command that can be repeated until the cluster is ready for it. */
  void insistOn(Command command) {
    patiently().untilAsserted(() -> carryOut(command));
  }

  void force(DegradeSwitch name, SwitchPosition position) {
    insistOn(new SwitchCommand.ForceSwitch(name, position, "ada", "", null, false));
  }

  CompletableFuture<ClientAnswer> get(String key) {
    return cluster.send(new ClientRequest.Get(key, RequestPriority.CRITICAL)).toCompletableFuture();
  }

  CompletableFuture<ClientAnswer> put(String key, String value) {
    return cluster
        .send(new ClientRequest.Put(key, value, RequestPriority.CRITICAL))
        .toCompletableFuture();
  }

  void awaitWrite(String key, String value) {
    patiently().until(() -> put(key, value).join() instanceof ClientAnswer.Served);
  }

  NodeId leader() {
    return facts.all(Fact.LeaderReady.class).getLast().node();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
