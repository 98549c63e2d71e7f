package io.lifeboat.cluster.runtime;

import static io.lifeboat.cluster.runtime.RunningCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A comparison has outvoted one of three replicas. */
@Timeout(300)
@Tag("integration")
class WrongReplicaClusterTest {
  private static final String KEY = "drill/price";

  @TempDir Path data;

  @ParameterizedTest
  @EnumSource
  void answersOnlyClientsThatAskForItByName(EngineKind engine) {
    try (RunningCluster running = new RunningCluster(RunningCluster.config(engine, data))) {
      NodeId wrong = outvoteFollower(running);

      ReadAnswer own = ReadAnswer.of(running.run(new OperatorCommand.LocalRead(wrong, KEY)));
      assertThat(own)
          .isNotNull()
          .matches(ReadAnswer::isWrong)
          .matches(it -> !"123".equals(it.value()));
      NodeId intact = FactWatch.otherThan(wrong, 3);
      assertThat(ReadAnswer.of(running.run(new OperatorCommand.LocalRead(intact, KEY))))
          .isNotNull()
          .matches(it -> !it.isWrong());

      running.force(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON);
      assertOthersAnswer(running, wrong, () -> true);
      running.force(DegradeSwitch.STALE_READS, SwitchPosition.AUTO);

      long before = running.facts.lastSequence();
      CompletableFuture<?> led =
          CompletableFuture.runAsync(
              () ->
                  patiently()
                      .until(() -> {
                        running.run(new OperatorCommand.TransferLeadership(wrong));
                        return running.facts.seen().stream()
                            .anyMatch(each ->
                                each.sequence() > before
                                    && each.fact() instanceof Fact.LeaderElected f
                                    && f.node().equals(wrong));
                      }),
              Thread::startVirtualThread);
      assertOthersAnswer(running, wrong, led::isDone);
      led.join();
      running.awaitWrite("other", "value");
    }
  }

  /** etcd's files keep the wrong value, and its hashes take a moment. */
  @Test
  void verdictOnEtcdOutlastsRestartsUntilRepair() {
    ClusterConfig config = RunningCluster.config(EngineKind.ETCD, data);
    NodeId wrong;
    try (RunningCluster running = new RunningCluster(config)) {
      wrong = outvoteFollower(running);
      running.force(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON);
      running.carryOut(new OperatorCommand.StopNode(wrong));
      CompletableFuture<?> started =
          running
              .cluster
              .submit(new OperatorCommand.StartNode(wrong))
              .outcome()
              .toCompletableFuture();
      assertOthersAnswer(running, wrong, started::isDone);
    }
    try (RunningCluster running = new RunningCluster(config)) {
      assertOthersAnswer(running, wrong, () -> true);

      running.insistOn(new OperatorCommand.RebuildNode(wrong));

      patiently()
          .until(() ->
              running.get(KEY).join() instanceof ClientAnswer.Served read
                  && read.node().equals(wrong)
                  && "123".equals(read.value()));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void verdictOutlastsRunUntilReplayedLogAgrees(EngineKind engine) {
    ClusterConfig config = RunningCluster.config(engine, data);
    NodeId wrong;
    try (RunningCluster running = new RunningCluster(config)) {
      wrong = outvoteFollower(running);
    }
    Path note = data.resolve("lifeboat-cluster.properties");
    assertThat(note).content().contains("wrong-replicas=" + wrong);

    try (RunningCluster running = new RunningCluster(config)) {
      running.facts.await(Fact.ReplicasAgree.class, f -> f.nodes().size() == 3);
      assertThat(ReadAnswer.of(running.run(new OperatorCommand.LocalRead(wrong, KEY))))
          .isNotNull()
          .matches(it -> !it.isWrong() && "123".equals(it.value()));
    }
    assertThat(note).content().doesNotContain("wrong-replicas");
  }

  private static NodeId outvoteFollower(RunningCluster running) {
    running.awaitWrite(KEY, "123");
    NodeId wrong = FactWatch.otherThan(running.leader(), 3);
    running.insistOn(new OperatorCommand.CompareReplicas());
    if (running.cluster.config().engine().isExternal()) {
      running.facts.await(Fact.KeysObserved.class, _ -> true);
      running.carryOut(new NemesisCommand.CorruptStore(wrong, 0));
    } else {
      running.carryOut(new NemesisCommand.ApplyWrongly(wrong, false, KEY));
      running.awaitWrite(KEY, "123");
    }
    patiently()
        .until(() -> {
          running.run(new OperatorCommand.CompareReplicas());
          return running.facts.all(Fact.ReplicasDiffer.class).stream()
              .anyMatch(f -> f.suspects().contains(wrong));
        });
    return wrong;
  }

  /** Reads every few milliseconds, until a hundred reads were served after the event. */
  private static void assertOthersAnswer(
      RunningCluster running, NodeId wrong, BooleanSupplier isOver) {
    List<CompletableFuture<ClientAnswer>> reads = new ArrayList<>();
    AtomicInteger servedAfterwards = new AtomicInteger();
    patiently()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          boolean counts = isOver.getAsBoolean();
          reads.add(
              running
                  .get(KEY)
                  .whenComplete((read, _) ->
                      servedAfterwards.addAndGet(
                          counts && read instanceof ClientAnswer.Served ? 1 : 0)));
          return servedAfterwards.get() >= 100;
        });

    assertThat(reads)
        .map(CompletableFuture::join)
        .noneMatch(answer ->
            answer instanceof ClientAnswer.Served read
                && (read.node().equals(wrong) || !"123".equals(read.value())));
  }
}
