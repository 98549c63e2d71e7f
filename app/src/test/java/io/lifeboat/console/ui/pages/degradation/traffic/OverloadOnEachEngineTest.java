package io.lifeboat.console.ui.pages.degradation.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fault {@code overload} on real clusters, in the figures of the page. */
@Timeout(300)
@Tag("integration")
class OverloadOnEachEngineTest {
  private static final Logger LOG = LoggerFactory.getLogger(OverloadOnEachEngineTest.class);
  private static final long MEASURED_MICROS = 5_000_000;

  private final List<ClientOperation> history = new CopyOnWriteArrayList<>();
  private ConsoleStore store;

  /** Next to other tests, etcd can lack the processor or the disk for 300 requests a second. */
  @Test
  @Tag("exclusive")
  void mediumServesCriticalRequestsOnEtcd() throws Exception {
    mediumServesCriticalRequestsThatTimeOutAtLow(EngineKind.ETCD);
  }

  @ParameterizedTest
  @EnumSource(names = "ETCD", mode = EnumSource.Mode.EXCLUDE)
  void mediumServesCriticalRequestsThatTimeOutAtLow(EngineKind engine) throws Exception {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty(), "etcd is not installed");
    ClusterConfig config =
        ClusterConfig.defaults(49)
            .withTolerance(ToleranceLevel.LOW)
            .withSize(3)
            .withEngine(engine)
            .withPolicy(BuiltInPolicies.find("conservative").orElseThrow());
    try (EmbeddedCluster cluster = new EmbeddedCluster(config);
        ConsoleStore opened = ConsoleStore.of(cluster)) {
      store = opened;
      cluster.subscribe(record -> {
        if (record.fact() instanceof Fact.OperationHistory ended) {
          history.addAll(ended.operations());
        }
      });
      cluster.start().toCompletableFuture().get();
      await(state -> state.client().totalAcknowledged() > 0);

      cluster.submit(new NemesisCommand.Overload(2, 0));
      await(state -> TrafficModel.of(state).of(RequestPriority.CRITICAL).timedOut() > 20);
      cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM));
      await(state -> state.degradation().isOn(DegradeSwitch.SHED_BATCH));
      long from = store.latest().nowMicros() + 2_000_000;
      List<GatewaySample> samples = awaitSamplesWithoutPause(from);
      TrafficSummary medium = TrafficSummary.of(samples);
      RequestRates critical = medium.of(RequestPriority.CRITICAL);
      LOG.info("{}, seed 49: all {}, critical {}", engine, medium.total(), critical);
      assertThat(1 - medium.total().served() / medium.total().ended())
          .as(
              "unserved share of %s",
              samples.stream().map(each -> TrafficSummary.of(List.of(each)).total()).toList())
          .isBetween(0.35, 0.55);
      assertThat(critical.served() / critical.ended()).isGreaterThanOrEqualTo(0.99);
      assertAgreesWithHistory(samples);
    }
  }

  /** A pause of the process passes on the clock, but is in no sample. */
  private List<GatewaySample> awaitSamplesWithoutPause(long earliestMicros) {
    await(state -> state.nowMicros() > earliestMicros + MEASURED_MICROS);
    return Awaitility.await()
        .atMost(Duration.ofSeconds(90))
        .until(
            () -> {
              ConsoleState state = store.latest();
              return state.degradation().gateway().since(state.nowMicros() - MEASURED_MICROS);
            },
            samples ->
                samples.stream().mapToLong(each -> each.figures().periodMs() * 1_000).sum()
                    >= 0.95 * MEASURED_MICROS);
  }

  /** The clients record their acknowledged writes and reads of one key for the checks. */
  private void assertAgreesWithHistory(List<GatewaySample> samples) {
    long from = samples.getFirst().fromMicros();
    long to = samples.getLast().atMicros();
    await(state -> history.stream().anyMatch(each -> each.calledMicros() > to));
    long recorded =
        history.stream()
            .map(ClientOperation::endedMicros)
            .filter(ended -> ended != null && ended > from && ended <= to)
            .count();
    RequestRates shown =
        TrafficSummary.of(samples)
            .sum(each ->
                each.kind() == RequestKind.WRITE || each.kind() == RequestKind.LINEARIZABLE_READ);
    assertThat(shown.served() * (to - from) / 1e6)
        .isCloseTo((double) recorded, org.assertj.core.data.Percentage.withPercentage(2));
  }

  private void await(Predicate<ConsoleState> condition) {
    Awaitility.await().atMost(Duration.ofSeconds(90)).until(() -> condition.test(store.latest()));
  }
}
