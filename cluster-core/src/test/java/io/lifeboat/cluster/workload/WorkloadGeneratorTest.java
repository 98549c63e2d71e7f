package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.degradation.Decisions;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No operation is answered here, so all that were started are in flight. */
class WorkloadGeneratorTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final SerialExecutor gatewayTimer = Environment.system().newExecutor("gateway");
  private final List<ClassFigures> figures = new CopyOnWriteArrayList<>();
  private final FactSink nowhere =
      new FactSink() {
        @Override
        public void offer(String observer, @Nullable CommandId cause, Fact fact) {
          if (fact instanceof Fact.GatewayFigures period) {
            figures.addAll(period.classes());
          }
        }

        @Override
        public long nowMicros() {
          return System.nanoTime() / 1_000;
        }
      };
  private final Gateway gateway =
      new Gateway(
          (operation, limitMs) -> new CompletableFuture<>(),
          read -> new CompletableFuture<>(),
          nowhere,
          gatewayTimer,
          5_000,
          250);
  private final WorkloadGenerator load =
      new WorkloadGenerator(
          gateway,
          new WriteLedger(),
          new OperationRecorder(nowhere::nowMicros, "k", true),
          timer,
          nowhere::nowMicros,
          WorkloadSettings.DEFAULT,
          1,
          "k");

  @AfterEach
  void stop() {
    timer.shutdownNow();
    gatewayTimer.shutdownNow();
  }

  @Test
  void lightLoadWaitsForBatch() {
    load.setBatched(true);
    load.apply(WorkloadSettings.DEFAULT);
    assertThat(timer.getTaskCount()).isZero();

    await().atMost(PATIENCE).until(this::inFlightAfterABatch, count -> count >= 10);

    assertThat(timer.getTaskCount()).isZero();
  }

  @Test
  void resumesAutomaticallyWhenBatchingEnds() {
    load.setBatched(true);
    load.apply(WorkloadSettings.DEFAULT);

    load.setBatched(false);

    await().atMost(PATIENCE).until(load::inFlight, count -> count >= 10);
  }

  @Test
  void heavyLoadIsNeverBatched() {
    load.setBatched(true);
    load.apply(WorkloadSettings.DEFAULT.withOperationsPerSecond(101));

    await().atMost(PATIENCE).until(load::inFlight, count -> count >= 10);
  }

  @Test
  void heldLoadSendsNothingWithOrWithoutBatching() {
    load.pause();
    load.apply(WorkloadSettings.DEFAULT);

    load.setBatched(true);
    await().during(Duration.ofMillis(200)).atMost(PATIENCE).until(() -> inFlightAfterABatch() == 0);
    load.setBatched(false);

    assertThat(timer.getTaskCount()).isZero();
  }

  @Test
  void burstOnUnprioritizedLoadUsesAllPriorities() {
    Set<RequestPriority> seen = EnumSet.noneOf(RequestPriority.class);
    gateway.configureLimits(false, true);
    gateway.setRules(
        GatewayRules.strict(Decisions.decideWithoutPolicy(ServiceLevel.MAINTENANCE, Map.of())));

    load.setExtraLoad(new WorkloadGenerator.ExtraLoad(5_000, 0, 0, null));

    await()
        .atMost(PATIENCE)
        .until(() -> {
          gateway.report();
          figures.forEach(each -> seen.add(each.priority()));
          return seen.size() == RequestPriority.values().length;
        });
  }

  @Test
  void criticalOperationsUseGatewayReserve() {
    gateway.configureLimits(true, false);

    load.apply(
        WorkloadSettings.DEFAULT
            .withOperationsPerSecond(5_000)
            .withMix(new RequestMix(100, 0, 0, 0, false)));

    await().atMost(PATIENCE).until(load::inFlight, count -> count > Gateway.CRITICAL_RESERVE);
  }

  private int inFlightAfterABatch() {
    load.sendBatch();
    return load.inFlight();
  }
}
