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
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Impatient clients on real clusters, side by side. {@code -Dstorm.runs=5} repeats each comparison.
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
  void onlyEagerRetriesAtLowOutliveLostQuorum(EngineKind engine, long seed) {
    ClusterConfig low = config(engine, seed, ToleranceLevel.LOW);
    try (Service eager = new Service(low);
        Service budget = new Service(low);
        Service medium = new Service(config(engine, seed, ToleranceLevel.MEDIUM))) {
      long eagerBack = eager.offer(0.8, RetryMode.EAGER).loseQuorum();
      long budgetBack = budget.offer(0.8, RetryMode.BUDGET).loseQuorum();
      long mediumBack = medium.offer(0.8, RetryMode.EAGER).loseQuorum();

      double ofEager = eager.requestsFrom(eagerBack + 30 * SECOND).counts().answeredPercent();
      double ofBudget = budget.requestsFrom(budgetBack + 30 * SECOND).counts().answeredPercent();
      double critical =
          medium
              .requestsFrom(mediumBack + 30 * SECOND)
              .only(RequestPriority.CRITICAL)
              .counts()
              .answeredPercent();
      LOG.warn(
          "{}, seed {}: eager {} %, budget {} %, Medium {} %",
          engine, seed, ofEager, ofBudget, critical);
      assertThat(ofEager).isLessThan(20);
      assertThat(ofBudget).isGreaterThan(95);
      assertThat(critical).isGreaterThanOrEqualTo(99);
      assertThat(eager.requestsFrom(eagerBack + 30 * SECOND).counts().due())
          .as("each request once")
          .isLessThan(4 * 260);
      eager.assertNothingLost();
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

    /** Returns when the quorum was back. */
    long loseQuorum() {
      submit(new NemesisCommand.KillNode(NodeId.of(1), 3_000));
      submit(new NemesisCommand.KillNode(NodeId.of(2), 3_000));
      await(state -> state.service().margin() < 0);
      await(state -> state.service().margin() >= 0);
      return store.latest().nowMicros();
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
    Requests requestsFrom(long from) {
      long to = from + 4 * SECOND;
      await(state ->
          state.nowMicros() > to + SECOND
              && state.client().account().between(from, to).counts().open() == 0);
      return store.latest().client().account().between(from, to);
    }

    void assertNothingLost() {
      submit(new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));
      WriteAudit audit = cluster.auditWrites().toCompletableFuture().join();
      assertThat(audit.acknowledged()).isPositive();
      assertThat(audit.details()).isEmpty();
    }

    private void submit(Command command) {
      assertThat(cluster.submit(command).outcome().toCompletableFuture().join())
          .isInstanceOf(Outcome.Ok.class);
    }

    private void await(Predicate<ConsoleState> condition) {
      Awaitility.await().atMost(Duration.ofSeconds(90)).until(() -> condition.test(store.latest()));
    }

    @Override
    public void close() {
      cluster.close();
      store.close();
    }
  }
}
