package io.lifeboat.console.ui.pages.degradation.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.degradation.Decisions;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.degradation.PolicyResult;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.ui.dock.clients.RequestOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The page's figures against a ledger that the client keeps of what a real gateway answers. */
class TrafficLedgerTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final int PERIODS = 6;
  private static final int PER_PERIOD = 500;

  private final Facts facts = Facts.healthy(3);
  private final AtomicLong micros = new AtomicLong();
  private final Random random = new Random(49);
  private final Map<RequestOutcome, Integer> ledger = new EnumMap<>(RequestOutcome.class);
  private final Deque<CompletableFuture<OperationResult>> inCluster = new ArrayDeque<>();
  private final Gateway gateway =
      new Gateway(
          (operation, timeoutMs) -> {
            inCluster.add(new CompletableFuture<>());
            return inCluster.getLast();
          },
          read -> CompletableFuture.completedFuture(new OperationResult.Stale(null, N1, 0)),
          new FactSink() {
            @Override
            public void offer(String observer, @Nullable CommandId cause, Fact fact) {
              facts.add(fact);
            }

            @Override
            public long nowMicros() {
              return micros.get();
            }
          },
          Environment.simulated(1).newExecutor("never-runs"),
          60_000,
          60_000);

  static Stream<Arguments> cases() {
    return BuiltInPolicies.NAMES.stream()
        .flatMap(policy ->
            Stream.concat(Stream.of(Set.of()), Stream.of(DegradeSwitch.values()).map(Set::of))
                .flatMap(forced ->
                    Stream.of(true, false).map(quorum -> Arguments.of(policy, forced, quorum))));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void figuresAgreeWithClientLedger(String policy, Set<DegradeSwitch> forced, boolean hasQuorum)
      throws Exception {
    gateway.configureLimits(true, false);
    gateway.setRules(rules(policy, forced, hasQuorum));

    for (int period = 0; period < PERIODS; period++) {
      offerTwiceWhatIsAnswered();
      micros.addAndGet(250_000);
      facts.pause(250);
      gateway.report();
    }

    TrafficModel page = TrafficModel.of(facts.state());
    double seconds = micros.get() / 1e6;
    for (RequestOutcome outcome : RequestOutcome.values()) {
      assertThat(Math.round(outcome.of(page.total()) * seconds))
          .as("%s, seed 49", outcome)
          .isEqualTo((long) ledger.getOrDefault(outcome, 0));
    }
    int open = PERIODS * PER_PERIOD - ledger.values().stream().mapToInt(count -> count).sum();
    assertThat(page.total().offered() * seconds)
        .isCloseTo(PERIODS * PER_PERIOD, org.assertj.core.data.Offset.offset(0.01));
    assertThat((double) page.queueGrowth())
        .isCloseTo(open / seconds, org.assertj.core.data.Offset.offset(3.5));
    assertThat(Objects.requireNonNull(page.traffic()).waiting()).isEqualTo(open - inCluster.size());
  }

  private static GatewayRules rules(String name, Set<DegradeSwitch> forced, boolean hasQuorum)
      throws PolicyFaultException {
    Health health =
        new Health(
            hasQuorum,
            hasQuorum,
            hasQuorum ? 1 : -1,
            0,
            0,
            256,
            true,
            150,
            0,
            500,
            0,
            0.5,
            ServiceLevel.REDUCED,
            0);
    Map<DegradeSwitch, SwitchPosition> positions =
        forced.stream().collect(Collectors.toMap(each -> each, each -> SwitchPosition.FORCED_ON));
    try (Policy policy =
        new ScriptEngines().load(BuiltInPolicies.source(name, PolicyLanguage.LUA))) {
      PolicyResult answer = PolicyResult.of(policy, health);
      return GatewayRules.of(
          Decisions.decide(answer.table(), null, positions, health),
          Decisions.decide(answer.withoutLoad(), null, positions, health),
          health);
    }
  }

  private void offerTwiceWhatIsAnswered() {
    List<RequestClass> classes =
        RequestClass.values().stream().filter(each -> each.kind() != RequestKind.ADMIN).toList();
    for (int i = 0; i < PER_PERIOD; i++) {
      RequestClass request = classes.get(random.nextInt(classes.size()));
      Operation operation =
          request.kind().isWrite() ? new Operation.Put("k", "v") : new Operation.Get("k");
      var _ =
          gateway
              .submit(request, operation)
              .thenAccept(result -> ledger.merge(outcomeOf(request, result), 1, Integer::sum));
      if (i % 2 == 0 && !inCluster.isEmpty()) {
        inCluster
            .removeFirst()
            .complete(
                i % 20 == 0
                    ? new OperationResult.NotKnown(Phrase.EMPTY)
                    : new OperationResult.Ok(null, N1, 1));
      }
    }
  }

  private static RequestOutcome outcomeOf(RequestClass request, OperationResult result) {
    return switch (result) {
      case OperationResult.Ok _ -> RequestOutcome.SERVED;
      case OperationResult.Stale _ ->
          request.kind() == RequestKind.LOCAL_READ ? RequestOutcome.SERVED : RequestOutcome.STALE;
      case OperationResult.Fail _ -> RequestOutcome.REFUSED;
      case OperationResult.NotKnown _ -> RequestOutcome.TIMED_OUT;
    };
  }
}
