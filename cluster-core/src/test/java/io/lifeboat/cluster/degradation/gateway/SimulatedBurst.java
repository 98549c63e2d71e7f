package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.Decisions;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.degradation.Hysteresis;
import io.lifeboat.cluster.degradation.PolicyResult;
import io.lifeboat.cluster.degradation.QueuePeak;
import io.lifeboat.cluster.degradation.ServiceLevels;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The real gateway and a policy in front of a simulated cluster, on a simulated clock. */
final class SimulatedBurst implements FactSink {
  static final int BURST_FROM_MS = 1_000;
  static final int BURST_UNTIL_MS = 26_000;
  static final int KILL_AT_MS = 12_000;
  static final int ELECTION_MS = 900;

  private static final int END_MS = BURST_UNTIL_MS + 12_000;
  private static final int TICK_MS = 100;
  private static final int CLIENT_TICK_MS = 5;
  private static final int BASE_PER_SECOND = 10;

  /** A script or the built-in rules. */
  @FunctionalInterface
  interface Decider {
    PolicyResult answer(Health health) throws PolicyFaultException;
  }

  /** Takes one protection away, to show that the test notices it. */
  enum Defect {
    NONE,
    NO_CLASS_YIELDS,
    POLICY_SEES_MOMENTARY_QUEUE
  }

  Defect defect = Defect.NONE;
  boolean killsLeader;
  Map<DegradeSwitch, SwitchPosition> switches = Map.of();

  /** Each level that differs from the one before, starting after <em>normal</em>. */
  final List<ServiceLevel> levels = new ArrayList<>();

  final List<Long> outagesMs = new ArrayList<>();
  long criticalUnserved;
  long notKnown;
  long batchShed;
  long batchServedInBurst;
  private long servedInBurst;

  private final int capacity;
  private final int offered;
  private final RequestMix mix;
  private final FixedCapacityCluster cluster;
  private final Gateway gateway;
  private final Environment environment = Environment.simulated(1);
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final Random random = new Random(1);
  private final QueuePeak queue = new QueuePeak();
  private final Hysteresis hysteresis = new Hysteresis(500);
  private PolicyResult answer = PolicyResult.builtIn(SampleHealth.HEALTHY.health());
  private ServiceLevel level = ServiceLevel.NORMAL;
  private long levelSinceMs;
  private long dueThousandths;

  SimulatedBurst(int capacity, int offered, RequestMix mix) {
    this.capacity = capacity;
    this.offered = offered;
    this.mix = mix;
    this.cluster = new FixedCapacityCluster(capacity);
    this.gateway =
        new Gateway(
            cluster,
            read ->
                CompletableFuture.completedFuture(
                    new OperationResult.Stale(null, AskedSessions.N1, 0)),
            this,
            environment.newExecutor("timer"),
            5_000,
            250);
  }

  SimulatedBurst run(Decider policy) throws Exception {
    gateway.configureLimits(true, true);
    try (environment) {
      environment
          .newExecutor("load")
          .scheduleAtFixedRate(() -> catchUp(policy), 1, 1, TimeUnit.MILLISECONDS);
      environment.get(end);
    }
    return this;
  }

  /** An executor leaves out the runs that it has missed. */
  private void catchUp(Decider policy) {
    try {
      while (cluster.nowMs() < Math.min(END_MS, environment.nanoTime() / 1_000_000)) {
        passMillisecond(policy);
      }
      if (cluster.nowMs() == END_MS) {
        end.complete(null);
      }
    } catch (PolicyFaultException | RuntimeException e) {
      end.completeExceptionally(e);
    }
  }

  private void passMillisecond(Decider policy) throws PolicyFaultException {
    long now = cluster.nowMs() + 1;
    boolean hasLeader = !killsLeader || now < KILL_AT_MS || now >= KILL_AT_MS + ELECTION_MS;
    if (killsLeader && now == KILL_AT_MS + ELECTION_MS) {
      gateway.onLeaderReady();
    }
    cluster.passMillisecond(hasLeader);
    if (now % CLIENT_TICK_MS == 1) {
      sendDueRequests();
    }
    if (now % (TICK_MS / 2) == 0) {
      gateway.expire();
      gateway.checkAvailability();
    }
    if (now % TICK_MS == 0) {
      decide(policy, measure(hasLeader));
    }
  }

  /** The leader's answers during the burst, as a share of all that it could have given. */
  double shareOfCapacity() {
    int servingMs = BURST_UNTIL_MS - BURST_FROM_MS - (killsLeader ? ELECTION_MS : 0);
    return servedInBurst * 1_000.0 / servingMs / capacity;
  }

  private boolean isInBurst() {
    return cluster.nowMs() >= BURST_FROM_MS && cluster.nowMs() < BURST_UNTIL_MS;
  }

  private void sendDueRequests() {
    dueThousandths += (long) CLIENT_TICK_MS * (isInBurst() ? offered : BASE_PER_SECOND);
    for (; dueThousandths >= 1_000; dueThousandths -= 1_000) {
      RequestPriority priority = drawPriority();
      boolean write = random.nextBoolean();
      gateway
          .submit(
              new RequestClass(write ? RequestKind.WRITE : RequestKind.LINEARIZABLE_READ, priority),
              write ? new Operation.Put("k", "v") : new Operation.Get("k"))
          .thenAccept(result -> count(priority, result));
    }
  }

  private RequestPriority drawPriority() {
    int draw = random.nextInt(100);
    if (draw < mix.criticalPercent()) {
      return RequestPriority.CRITICAL;
    }
    return draw < 100 - mix.batchPercent() ? RequestPriority.NORMAL : RequestPriority.BATCH;
  }

  private void count(RequestPriority priority, OperationResult result) {
    boolean full = result instanceof OperationResult.Ok;
    boolean batch = priority == RequestPriority.BATCH;
    if (full && isInBurst()) {
      servedInBurst++;
      batchServedInBurst += batch ? 1 : 0;
    }
    if (priority == RequestPriority.CRITICAL
        && !full
        && !(result instanceof OperationResult.Stale)) {
      criticalUnserved++;
    }
    if (result instanceof OperationResult.NotKnown) {
      notKnown++;
    }
    if (batch
        && result instanceof OperationResult.Fail fail
        && fail.reason() == OperationResult.Reason.SHED) {
      batchShed++;
    }
  }

  private Health measure(boolean hasLeader) {
    int depth = gateway.queueDepth();
    Gateway.RecentResults recent = gateway.recentResults();
    return new Health(
        true,
        hasLeader,
        1,
        0,
        0,
        defect == Defect.POLICY_SEES_MOMENTARY_QUEUE
            ? depth
            : queue.next(depth, hasLeader, nowMicros()),
        true,
        recent.p99Millis(),
        recent.errorRate(),
        recent.samples(),
        0,
        0.5,
        level,
        cluster.nowMs() - levelSinceMs);
  }

  /** As in the cluster, a script's answer is applied one tick after its measurement. */
  private void decide(Decider policy, Health health) throws PolicyFaultException {
    DecisionTable table =
        Decisions.decide(hysteresis.next(answer.table(), nowMicros()), null, switches, health);
    gateway.setRules(
        defect == Defect.NO_CLASS_YIELDS
            ? GatewayRules.strict(table)
            : GatewayRules.of(
                table, Decisions.decide(answer.withoutLoad(), null, switches, health), health));
    if (ServiceLevels.of(table) != level) {
      level = ServiceLevels.of(table);
      levelSinceMs = cluster.nowMs();
      levels.add(level);
    }
    answer = policy.answer(health);
  }

  @Override
  public void offer(String observer, @Nullable CommandId cause, Fact fact) {
    if (fact instanceof Fact.ServiceUnavailable) {
      outagesMs.add(cluster.nowMs());
    }
  }

  @Override
  public long nowMicros() {
    return cluster.nowMs() * 1_000;
  }
}
