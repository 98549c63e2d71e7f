package io.lifeboat.cluster.degradation.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.degradation.BuiltInPolicy;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Treatment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class PolicyHostTest {
  private static final Health HEALTH =
      new Health(true, true, 1, 0, 0, 0, true, 5, 0, 100, 0, 0.5, ServiceLevel.NORMAL, 1_000);

  private static final StaleReader.Freshness CURRENT = new StaleReader.Freshness(0, 0);

  private final AtomicLong millis = new AtomicLong(10_000);
  private final Engine engine = new Engine();
  private final PolicyHost host = new PolicyHost(Environment.system(), () -> engine, millis::get);
  private final List<PolicyHost.StateChange> news = new ArrayList<>();

  @AfterEach
  void close() {
    engine.gate.countDown();
    host.close();
  }

  @Test
  void usesBuiltInPolicyUntilCustomPolicyAnswers() throws Exception {
    assertThat(tick()).isEqualTo(BuiltInPolicy.table(HEALTH));
    takeUp("first");
    assertThat(tick()).as("asked for").isEqualTo(BuiltInPolicy.table(HEALTH));
    assertThat(tick()).isEqualTo(all(Treatment.SHED));
    assertThat(news).isEmpty();
    assertThat(host.source()).isEqualTo(source("first"));
  }

  @Test
  void assumesQuorumUntilPolicyAnswersOrFailsWithoutOne() throws Exception {
    Health lost =
        new Health(false, false, -1, 0, 0, 0, true, 5, 0, 100, 0, 0.5, ServiceLevel.NORMAL, 1_000);
    Scripted policy = takeUp("p");
    for (boolean fails : List.of(false, true)) {
      tick();
      policy.failing = fails;
      host.tick(lost, CURRENT);
      assertThat(host.assumesQuorum()).isTrue();
      waitForThread();
      host.tick(lost, CURRENT);
      assertThat(host.assumesQuorum()).isFalse();
      waitForThread();
    }
  }

  @Test
  void faultFallsBackToLastGoodTableThenBuiltIn() throws Exception {
    Scripted policy = takeUp("p");
    tick();
    tick();
    policy.failing = true;
    tick();
    long askedLast = millis.get();
    pass(100);
    assertThat(tick()).isEqualTo(all(Treatment.SHED));
    assertThat(news)
        .extracting(PolicyHost.StateChange::consequence)
        .containsExactly(PolicyConsequence.LAST_GOOD);
    assertThat(news.getFirst().fault()).isNotNull();

    while (millis.get() < askedLast + PolicyHost.GOOD_FOR_MS) {
      assertThat(tick()).isEqualTo(all(Treatment.SHED));
      pass(100);
    }
    pass(1);
    assertThat(tick()).isEqualTo(BuiltInPolicy.table(HEALTH));
    for (int i = 0; i < 50; i++) {
      tick();
      pass(100);
    }
    assertThat(news)
        .as("told once each, not ten times a second")
        .extracting(PolicyHost.StateChange::consequence)
        .containsExactly(PolicyConsequence.LAST_GOOD, PolicyConsequence.BUILT_IN);

    policy.failing = false;
    tick();
    assertThat(tick()).as("it decides again at once").isEqualTo(all(Treatment.SHED));
    assertThat(news).as("but is not called well yet").hasSize(2);
    for (int i = 0; i < 30; i++) {
      pass(100);
      tick();
    }
    assertThat(news).hasSize(3);
    assertThat(news.getLast()).isEqualTo(new PolicyHost.StateChange("p", null, null));
  }

  @Test
  void reportsIntermittentlyFailingPolicyOnce() throws Exception {
    Scripted policy = takeUp("p");
    tick();
    for (int i = 0; i < 100; i++) {
      policy.failing = i % 3 == 0;
      tick();
      pass(100);
    }
    assertThat(news)
        .extracting(PolicyHost.StateChange::consequence)
        .containsExactly(PolicyConsequence.LAST_GOOD);
  }

  @Test
  void hangingPolicyTimesOutWithoutDelayingTicks() throws Exception {
    Scripted policy = takeUp("p");
    policy.hanging = true;
    tickWithoutWaiting();
    Awaitility.await().until(() -> policy.asked.get() > 0);
    for (int i = 0; i < 1_000; i++) {
      tickWithoutWaiting();
    }
    assertThat(policy.asked).as("asked once, not a thousand times").hasValue(1);
    assertThat(news).isEmpty();

    tickFor(PolicyHost.GOOD_FOR_MS + 100);
    assertThat(host.awaitsFirstAnswer()).as("requests still wait").isTrue();
    tickFor(PolicyHost.FIRST_ANSWER_MS - PolicyHost.GOOD_FOR_MS);
    assertThat(host.awaitsFirstAnswer()).isFalse();
    assertThat(tickWithoutWaiting()).isEqualTo(BuiltInPolicy.table(HEALTH));
    assertThat(news)
        .singleElement()
        .satisfies(one -> {
          assertThat(one.consequence()).isEqualTo(PolicyConsequence.BUILT_IN);
          assertThat(fault(one).kind()).isEqualTo(PolicyFault.Kind.TIME);
        });
    engine.gate.countDown();
    policy.hanging = false;
    waitForThread();
    assertThat(tick()).as("that answer is of long ago").isEqualTo(BuiltInPolicy.table(HEALTH));
    assertThat(tick()).isEqualTo(all(Treatment.SHED));
  }

  @Test
  void policyThatHangsLaterTimesOutSooner() throws Exception {
    Scripted policy = takeUp("p");
    tick();
    policy.hanging = true;

    tickFor(PolicyHost.GOOD_FOR_MS + 300);

    assertThat(fault(news.getLast()).kind()).isEqualTo(PolicyFault.Kind.TIME);
  }

  @Test
  void newPolicyIsAwaitedUntilItHasAnswered() throws Exception {
    assertThat(host.awaitsFirstAnswer()).isFalse();
    takeUp("p");
    tick();
    assertThat(host.awaitsFirstAnswer()).isTrue();
    tick();
    assertThat(host.awaitsFirstAnswer()).isFalse();
    host.forgetAnswers();
    assertThat(host.awaitsFirstAnswer()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7000000, 7000000", "5000000, 10000000"})
  void olderReplicaIsAcceptedOnlyIfPolicyAllowsItsAge(long oldestMicros, long acceptedMicros) {
    String text = "function decide(r, h) return h.staleMillis > 4000 and 'SHED' or 'FULL' end";
    StaleReader.Freshness replicas = new StaleReader.Freshness(10_000_000, oldestMicros);
    try (PolicyHost scripted =
        new PolicyHost(Environment.system(), ScriptEngines::new, millis::get)) {
      scripted.activate(scripted.load(PolicySource.of("bounded", PolicyLanguage.LUA, text)).join());

      Awaitility.await().until(() -> scripted.tick(HEALTH, replicas).acceptedSinceMicros() > 0);

      assertThat(scripted.tick(HEALTH, replicas).acceptedSinceMicros()).isEqualTo(acceptedMicros);
    }
  }

  @Test
  void stallNeitherFaultsPolicyNorExpiresItsTable() throws Exception {
    Scripted policy = takeUp("p");
    tick();
    policy.hanging = true;
    assertThat(tickWithoutWaiting()).isEqualTo(all(Treatment.SHED));

    pass(3_600_000);

    assertThat(tickWithoutWaiting()).isEqualTo(all(Treatment.SHED));
    engine.gate.countDown();
    waitForThread();
    assertThat(tick()).isEqualTo(all(Treatment.SHED));
    assertThat(news).isEmpty();
  }

  @Test
  void activePolicyDecidesWhileAnotherLoads() throws Exception {
    takeUp("active");
    tick();
    engine.loading = engine.gate;
    CompletableFuture<Policy> loading = host.load(source("starts Python"));
    for (long passed = 0; passed < 3 * PolicyHost.GOOD_FOR_MS; passed += 100) {
      pass(100);
      assertThat(tick()).isEqualTo(all(Treatment.SHED));
    }
    assertThat(loading).isNotDone();
    assertThat(news).isEmpty();
  }

  @Test
  void newPolicyIsNotBlamedForHangingPredecessor() throws Exception {
    Scripted silent = takeUp("silent");
    Policy next = host.load(source("next")).get(60, TimeUnit.SECONDS);
    silent.hanging = true;
    tickWithoutWaiting();
    Awaitility.await().until(() -> silent.asked.get() > 0);
    tickFor(PolicyHost.GOOD_FOR_MS);
    host.activate(next);
    tickFor(PolicyHost.GOOD_FOR_MS);
    assertThat(news).isEmpty();
  }

  @Test
  void engineErrorFaultsPolicyWithoutFailingTick() throws Exception {
    Scripted policy = takeUp("p");
    for (Throwable each :
        List.of(new StackOverflowError(), new IllegalStateException("x"), new AssertionError())) {
      policy.breaking = each;
      tick();
      assertThat(tick()).isEqualTo(BuiltInPolicy.table(HEALTH));
    }
    assertThat(news).hasSize(1);
    assertThat(fault(news.getFirst()).kind()).isEqualTo(PolicyFault.Kind.ENGINE);
    assertThat(fault(news.getFirst()).message()).contains("StackOverflowError");
    policy.breaking = null;
    tick();
    assertThat(tick()).isEqualTo(all(Treatment.SHED));
  }

  @Test
  void rejectsFaultySource() {
    PolicyFault wrong = PolicyFault.of(source("bad"), 1, PolicyFault.Kind.SYNTAX, "end expected");
    engine.faults = List.of(wrong);
    assertThatThrownBy(() -> host.load(source("bad")).get(60, TimeUnit.SECONDS))
        .hasCauseInstanceOf(PolicyFaultException.class)
        .satisfies(error ->
            assertThat(((PolicyFaultException) error.getCause()).fault()).isEqualTo(wrong));
    assertThat(engine.loaded).isEmpty();
  }

  @Test
  void closesReplacedPolicy() throws Exception {
    Scripted first = takeUp("first");
    Scripted second = takeUp("second");
    Awaitility.await().until(() -> first.closed.get() == 1);
    assertThat(second.closed).hasValue(0);
    host.close();
    host.close();
    Awaitility.await().until(() -> second.closed.get() == 1);
  }

  @Test
  void fullQueueRejectsLoadsButAllowsActivation() throws Exception {
    Scripted policy = takeUp("p");
    Policy next = host.load(source("next")).get(60, TimeUnit.SECONDS);
    policy.hanging = true;
    tickWithoutWaiting();
    Awaitility.await().until(() -> policy.asked.get() > 0);
    engine.loading = engine.gate;
    List<CompletableFuture<Policy>> loads = new ArrayList<>();
    int begun = engine.begun.get();
    loads.add(host.load(source("blocking")));
    // The loader frees a place in the queue when it takes its first task.
    Awaitility.await().until(() -> engine.begun.get() > begun);
    for (int i = 0; i < 100; i++) {
      loads.add(host.load(source("p" + i)));
    }
    assertThatThrownBy(() -> loads.getLast().getNow(next))
        .hasCauseInstanceOf(RejectedExecutionException.class);
    assertThat(loads).filteredOn(load -> !load.isDone()).as("bounded").hasSizeLessThan(20);
    host.activate(next);
    assertThat(host.source()).isEqualTo(source("next"));
    tickWithoutWaiting();
    host.close();
    engine.gate.countDown();
    Awaitility.await().until(() -> policy.closed.get() == 1);
  }

  @Test
  void closesPolicyLoadedDuringShutdown() throws Exception {
    engine.loading = new CountDownLatch(1);
    CompletableFuture<Policy> loading = host.load(source("late"));
    CompletableFuture<Policy> waiting = host.load(source("later"));
    Awaitility.await().until(() -> engine.begun.get() == 1);
    host.close();
    engine.loading.countDown();
    for (CompletableFuture<Policy> each : List.of(loading, waiting)) {
      assertThatThrownBy(() -> each.get(60, TimeUnit.SECONDS))
          .hasCauseInstanceOf(RejectedExecutionException.class);
    }
    assertThat(engine.loaded).singleElement().satisfies(one -> assertThat(one.closed).hasValue(1));
    assertThat(host.load(source("latest"))).isCompletedExceptionally();
    assertThat(tickWithoutWaiting()).isEqualTo(BuiltInPolicy.table(HEALTH));
  }

  private PolicyTable tickWithoutWaiting() {
    PolicyHost.Tick tick = host.tick(HEALTH, CURRENT);
    if (tick.news() != null) {
      news.add(tick.news());
    }
    return tick.answer().table();
  }

  /** What was asked for in it has been answered afterwards. */
  private PolicyTable tick() throws Exception {
    PolicyTable table = tickWithoutWaiting();
    waitForThread();
    return table;
  }

  private void waitForThread() throws Exception {
    Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> !host.isDeciding());
  }

  private void tickFor(long ms) {
    for (long passed = 0; passed < ms; passed += 100) {
      pass(100);
      tickWithoutWaiting();
    }
  }

  private void pass(long ms) {
    millis.addAndGet(ms);
  }

  private Scripted takeUp(String name) throws Exception {
    Scripted policy = (Scripted) host.load(source(name)).get(60, TimeUnit.SECONDS);
    host.activate(policy);
    return policy;
  }

  private static PolicyFault fault(PolicyHost.StateChange told) {
    PolicyFault fault = told.fault();
    assertThat(fault).isNotNull();
    return fault;
  }

  private static PolicySource source(String name) {
    return PolicySource.of(name, PolicyLanguage.LUA, "-- " + name);
  }

  private static PolicyTable all(Treatment treatment) {
    Map<RequestClass, Treatment> cells = new LinkedHashMap<>();
    RequestClass.values().forEach(each -> cells.put(each, treatment));
    return new PolicyTable(cells);
  }

  private static final class Engine implements PolicyEngine {
    final CountDownLatch gate = new CountDownLatch(1);
    final List<Scripted> loaded = new ArrayList<>();
    final AtomicInteger begun = new AtomicInteger();
    volatile List<PolicyFault> faults = List.of();
    volatile CountDownLatch loading = new CountDownLatch(0);

    @Override
    public List<PolicyFault> check(PolicySource source) {
      return faults;
    }

    @Override
    public Policy load(PolicySource source) {
      begun.incrementAndGet();
      await(loading);
      Scripted policy = new Scripted(source, gate);
      loaded.add(policy);
      return policy;
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sheds everything, unless it is told to misbehave. */
  private static final class Scripted implements Policy {
    private final PolicySource source;
    private final CountDownLatch gate;
    final AtomicInteger asked = new AtomicInteger();
    final AtomicInteger closed = new AtomicInteger();
    volatile boolean failing;
    volatile boolean hanging;
    volatile @Nullable Throwable breaking;

    Scripted(PolicySource source, CountDownLatch gate) {
      this.source = source;
      this.gate = gate;
    }

    @Override
    public PolicySource source() {
      return source;
    }

    @Override
    public Treatment decide(RequestClass request, Health health) throws PolicyFaultException {
      asked.incrementAndGet();
      if (hanging) {
        await(gate);
      }
      switch (breaking) {
        case Error error -> throw error;
        case RuntimeException error -> throw error;
        case null, default -> {
          // As it should be.
        }
      }
      if (failing) {
        throw new PolicyFaultException(
            PolicyFault.of(source, 1, PolicyFault.Kind.RUNTIME, "it fails"));
      }
      return Treatment.SHED;
    }

    @Override
    public void close() {
      closed.incrementAndGet();
    }
  }
}
