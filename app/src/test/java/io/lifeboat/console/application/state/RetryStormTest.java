package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.Poller;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Impatient clients in simulated time. {@code -Dstorm.runs=5} plays five seeds, and {@code
 * -Dstorm.time=REAL} measures in real time.
 */
@Tag("slow")
@Timeout(300)
class RetryStormTest {
  private static final Logger LOG = LoggerFactory.getLogger(RetryStormTest.class);
  private static final long SECOND = 1_000_000;

  static Stream<Arguments> runs() {
    return LongStream.rangeClosed(1, Long.getLong("storm.runs", 1))
        .boxed()
        .flatMap(seed ->
            Stream.of(Arguments.of(EngineKind.ATOMIX, seed), Arguments.of(EngineKind.PAXOS, seed)));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void eagerRetriesKeepServiceDownAfterQuorumReturns(EngineKind engine, long seed) {
    try (Service service = new Service(config(engine, seed, ToleranceLevel.LOW))) {
      RequestCounts counts =
          service.offer(0.8, RetryMode.EAGER).requestsLongAfterLostQuorum().counts();

      LOG.warn("{}, seed {}: eager {} %", engine, seed, counts.answeredPercent());
      assertThat(counts.answeredPercent()).isLessThan(20);
      assertThat(counts.due()).as("each request once").isLessThan(4 * 260);
      service.assertNothingLost();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void retryBudgetLetsServiceRecover(EngineKind engine, long seed) {
    try (Service service = new Service(config(engine, seed, ToleranceLevel.LOW))) {
      RequestCounts counts =
          service.offer(0.8, RetryMode.BUDGET).requestsLongAfterLostQuorum().counts();

      LOG.warn("{}, seed {}: budget {} %", engine, seed, counts.answeredPercent());
      assertThat(counts.answeredPercent()).isGreaterThan(95);
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void mediumToleranceServesCriticalRequestsDespiteEagerRetries(EngineKind engine, long seed) {
    try (Service service = new Service(config(engine, seed, ToleranceLevel.MEDIUM))) {
      RequestCounts counts =
          service
              .offer(0.8, RetryMode.EAGER)
              .requestsLongAfterLostQuorum()
              .only(RequestPriority.CRITICAL)
              .counts();

      LOG.warn("{}, seed {}: Medium {} %", engine, seed, counts.answeredPercent());
      assertThat(counts.answeredPercent()).isGreaterThanOrEqualTo(99);
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void budgetSavesRequestsInShortStall(EngineKind engine, long seed) {
    try (Service service = new Service(config(engine, seed, ToleranceLevel.LOW))) {
      long none = service.offer(0.5, RetryMode.NONE).countLossesOfStall();
      long budget = service.offer(0.5, RetryMode.BUDGET).countLossesOfStall();

      LOG.warn(
          "{}, seed {}: not served without retries {}, with a budget {}",
          engine,
          seed,
          none,
          budget);
      assertThat(budget).isLessThan(none);
    }
  }

  private static ClusterConfig config(EngineKind engine, long seed, ToleranceLevel tolerance) {
    return ClusterConfig.defaults(seed)
        .withTolerance(tolerance)
        .withTime(TimeMode.valueOf(System.getProperty("storm.time", "SIMULATED")))
        .withSize(3)
        .withEngine(engine)
        .withPolicy(BuiltInPolicies.find("conservative").orElseThrow());
  }

  private static final class Service implements AutoCloseable {
    private final EmbeddedCluster cluster;
    private final ConsoleStore store;

    Service(ClusterConfig config) {
      cluster = new EmbeddedCluster(config);
      store = ConsoleStore.of(cluster);
      var _ = cluster.start();
    }

    Service offer(double factor, RetryMode retries) {
      await(state -> state.client().totalAcknowledged() > 0);
      long before = store.latest().client().totalAcknowledged();
      submit(new NemesisCommand.Overload(factor, 0, retries, null));
      await(state -> state.client().totalAcknowledged() > before + 300);
      return this;
    }

    /**
     * Loses the quorum for three seconds, and returns requests from 30 seconds after its return.
     */
    Requests requestsLongAfterLostQuorum() {
      submit(new NemesisCommand.KillNode(NodeId.of(1), 3_000));
      submit(new NemesisCommand.KillNode(NodeId.of(2), 3_000));
      await(state -> state.service().margin() < 0);
      await(state -> state.service().margin() >= 0);
      return requestsFrom(store.latest().nowMicros() + 30 * SECOND);
    }

    long countLossesOfStall() {
      long from = store.latest().nowMicros();
      submit(
          new NemesisCommand.HoldMessages(
              cluster.config().nodes().stream()
                  .map(node -> new Link(NodeId.CLIENT, node))
                  .collect(Collectors.toSet()),
              Set.of(),
              1_600));
      RequestCounts counts = requestsFrom(from).counts();
      return counts.due() - counts.answered();
    }

    /** The requests of four seconds, once they have ended. */
    private Requests requestsFrom(long from) {
      long to = from + 4 * SECOND;
      await(state ->
          state.nowMicros() > to + SECOND
              && state.client().account().between(from, to).counts().open() == 0);
      return store.latest().client().account().between(from, to);
    }

    void assertNothingLost() {
      submit(new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));
      WriteAudit audit = cluster.environment().join(cluster.auditWrites());
      assertThat(audit.acknowledged()).isPositive();
      assertThat(audit.details()).isEmpty();
    }

    private void submit(Command command) {
      assertThat(cluster.environment().join(cluster.submit(command).outcome()))
          .isInstanceOf(Outcome.Ok.class);
    }

    private void await(Predicate<ConsoleState> condition) {
      new Poller(cluster.environment(), Duration.ofSeconds(90))
          .until("the state", () -> condition.test(store.latest()));
    }

    @Override
    public void close() {
      cluster.close();
      store.close();
    }
  }
}
