package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.degradation.ActivePolicy;
import io.lifeboat.cluster.degradation.BuiltInPolicy;
import io.lifeboat.cluster.degradation.ChosenLevel;
import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.Decisions;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.degradation.Hysteresis;
import io.lifeboat.cluster.degradation.OperatorOverride;
import io.lifeboat.cluster.degradation.SafetyFloor;
import io.lifeboat.cluster.degradation.Setting;
import io.lifeboat.cluster.degradation.SwitchOverride;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Strategy;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how the gateway handles each class of requests: ten times a second, or twice while all is
 * well. It combines the policy with hysteresis, the choices of operators, and the floor. Confined
 * to the conductor's thread.
 */
public final class DegradationController implements AutoCloseable {
  public static final long TICK_MS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(DegradationController.class);
  private static final long CALM_MS = 500;

  /** Number of ticks until a policy has seen the first leader. Its earlier results do not count. */
  private static final int SETTLING = 5;

  private static final long UP_AFTER_MICROS = 10_000_000;

  /** Health is reported twice a second. Ticks jitter, so this is a little less. */
  private static final long HEALTH_MICROS = 450_000;

  private static final int MAX_WORDS = 200;

  /** Requests wait for a new policy's first answer, so it is collected before the next tick. */
  private static final long FIRST_ANSWER_POLL_MS = 10;

  /** Every start and every new policy holds requests for a moment, which is not worth an event. */
  private static final long REPORT_HOLD_AFTER_MICROS = 1_000_000;

  private final ClusterContext context;
  private final Gateway gateway;
  private final HealthGauge gauge;
  private final PolicyHost host;
  private final ReplicatedSettings settings;
  private final StaleReader replicas;
  private final SettingsLoader loader;
  private final InstantSource clock;
  private final DegradationReporter reporter;

  private volatile boolean closed;
  private boolean degrades;
  private Hysteresis hysteresis = new Hysteresis(CALM_MS);
  private @Nullable String loading;
  private int openLoads;
  private boolean isPolling;
  private boolean isHolding = true;
  private long holdingSinceMicros;
  private Map<String, String> storedLocalValues;
  private long reportedMicros = -HEALTH_MICROS;
  private int ticksWithLeader;
  private boolean isCutOff;
  private int ticksSinceCutOff = SETTLING;
  private Health health;

  public DegradationController(
      ClusterContext context,
      Gateway gateway,
      HealthGauge gauge,
      PolicyHost host,
      ReplicatedSettings settings,
      StaleReader replicas,
      InstantSource clock) {
    this.context = context;
    this.gateway = gateway;
    this.gauge = gauge;
    this.host = host;
    this.settings = settings;
    this.replicas = replicas;
    this.loader = new SettingsLoader(context, settings, replicas, this::tick);
    this.storedLocalValues = settings.localValues();
    this.clock = clock;
    this.reporter = new DegradationReporter(context, settings);
    this.health = gauge.measure(ServiceLevel.NORMAL, 0);
    gateway.setRules(
        GatewayRules.strict(Decisions.decideWithoutPolicy(null, Map.of()))
            .holding(SettingsLoader.Knowledge.NONE.held));
  }

  /** Call this when the store was replaced by an older one. Callable from any thread. */
  public void onStoreReplaced() {
    context.run(() -> {
      loader.onStoreReplaced();
      replicas.ages.clear();
      tick();
    });
  }

  /** Whether requests wait until the stored switches, level and policy decide. */
  public boolean isHolding() {
    return isHolding;
  }

  /** Enables these strategies and disables all others. */
  public void setStrategies(Set<Strategy> strategies) {
    if (!degrades) {
      host.forgetAnswers();
    }
    degrades = strategies.contains(Strategy.DEGRADE);
    hysteresis = new Hysteresis(CALM_MS);
    gateway.configureLimits(degrades, strategies.contains(Strategy.RETRY));
    PolicySource first = context.config.policy();
    if (degrades && host.source() == null && settings.policy.current() == null && first != null) {
      loadPolicy(first, null, clock.millis());
    }
    tick();
  }

  // Ticks

  /** Whether the service was normal and without errors at the last tick. */
  public boolean isHealthy() {
    return !isHolding
        && health.errorRate() == 0
        && health.queueDepth() == 0
        && reporter.level() == ServiceLevel.NORMAL;
  }

  public void tick() {
    if (closed) {
      return;
    }
    // A replica that replays its log passes through settings that were replaced long ago.
    if (loader.knowledge() != SettingsLoader.Knowledge.NONE) {
      settings.refresh();
    }
    loader.tick();
    var _ = storeLocalValues();
    health = gauge.measure(reporter.level(), reporter.levelAgeMillis());
    forgetCutOff();
    if (!health.hasQuorum() && (ticksWithLeader > 0 || isCutOff)) {
      ticksWithLeader = SETTLING; // This is a fault, and no longer the cluster's start.
    }
    // A local value of the last run must not replace a later one that is still unread.
    if (context.leader().isPresent() && loader.knowledge() == SettingsLoader.Knowledge.CONFIRMED) {
      settings.reconcile();
    }
    syncPolicy();
    long now = clock.millis();
    Map<DegradeSwitch, SwitchPosition> positions = settings.switches.positions(now);
    ChosenLevel chosen = settings.level.effectiveValue(now);
    ServiceLevel level = chosen == null ? null : chosen.level();
    DecisionTable byPolicy;
    GatewayRules rules;
    Function<RequestClass, DecisionBasis> bases = request -> DecisionBasis.ofNewRules(health);
    PolicyTable steady = BuiltInPolicy.fullServiceTable();
    if (degrades) {
      PolicyHost.Tick given = host.tick(health, gauge.freshness());
      boolean isOverridden =
          level != null || positions.get(DegradeSwitch.STALE_READS) == SwitchPosition.FORCED_ON;
      replicas.acceptCurrentSince(isOverridden ? 0 : given.acceptedSinceMicros());
      publishPolicyChange(given.news());
      if (ticksWithLeader < SETTLING) {
        ticksWithLeader += health.leaderKnown() ? 1 : 0;
        hysteresis = new Hysteresis(CALM_MS);
      }
      bases = given.inputs()::basisOf;
      steady = hysteresis.next(given.answer().table(), context.facts.nowMicros());
      PolicyTable withoutLoad = given.answer().withoutLoad();
      if (wouldInvertPriorities(positions)) {
        steady = steady.withBatchShed();
        withoutLoad = withoutLoad.withBatchShed();
      }
      byPolicy = Decisions.decide(steady, null, Map.of(), health);
      DecisionTable table = Decisions.decide(steady, level, positions, health);
      if (level == null && host.assumesQuorum()) {
        // Its answer comes a tick later, and may forbid stale reads.
        table = SafetyFloor.holdStaleReads(table);
        byPolicy = SafetyFloor.holdStaleReads(byPolicy);
      }
      rules =
          GatewayRules.of(table, Decisions.decide(withoutLoad, level, positions, health), health);
      if (context.facts.nowMicros() - reportedMicros >= HEALTH_MICROS) {
        reportedMicros = context.facts.nowMicros();
        context.publish(new Fact.HealthMeasured(health, given.inputs().reasons()), null);
      }
    } else {
      replicas.acceptCurrentSince(0);
      byPolicy = Decisions.decideWithoutPolicy(null, Map.of());
      rules = GatewayRules.strict(Decisions.decideWithoutPolicy(level, positions));
    }
    GatewayRules applied = holdWhileLoading(rules);
    gateway.setRules(applied);
    boolean reportsHold = context.facts.nowMicros() - holdingSinceMicros > REPORT_HOLD_AFTER_MICROS;
    if (reportsHold || isStartupComplete()) {
      DecisionBasis basis =
          reporter.findChangedClass(steady, rules.table()).map(bases).orElse(null);
      DecisionTable shown = (reportsHold ? applied : rules).table();
      reporter.publish(byPolicy, rules.table(), shown, health, basis, now);
    }
  }

  /** No request is admitted by rules that only stand in for the stored ones. */
  private GatewayRules holdWhileLoading(GatewayRules rules) {
    boolean awaitsAnswer = degrades && host.awaitsFirstAnswer();
    Set<RequestKind> held =
        (awaitsAnswer || (degrades && openLoads > 0)
                ? SettingsLoader.Knowledge.NONE
                : loader.knowledge())
            .held;
    isHolding = !held.isEmpty();
    if (!isHolding || !context.hasReadyLeader()) {
      holdingSinceMicros = context.facts.nowMicros();
    }
    if (awaitsAnswer && !isPolling) {
      isPolling = true;
      context.schedule(FIRST_ANSWER_POLL_MS, this::pollFirstAnswer);
    }
    return isHolding ? rules.holding(held) : rules;
  }

  private void pollFirstAnswer() {
    if (host.isDeciding() && host.awaitsFirstAnswer()) {
      context.schedule(FIRST_ANSWER_POLL_MS, this::pollFirstAnswer);
    } else {
      isPolling = false;
      tick();
    }
  }

  /** Keeps the changes that the cluster could not store. Returns the error, or null. */
  private @Nullable IOException storeLocalValues() {
    Map<String, String> values = settings.localValues();
    if (context.config.dataDirectory() == null || values.equals(storedLocalValues)) {
      return null;
    }
    try {
      context.data.storeLocalSettings(values);
      storedLocalValues = values;
      return null;
    } catch (IOException e) {
      LOG.debug("The local settings are stored at the next tick", e);
      return e;
    }
  }

  /**
   * Refusing normal requests empties the queue. The policy would take that for the end of the
   * overload, and give their capacity to batch requests.
   */
  private boolean wouldInvertPriorities(Map<DegradeSwitch, SwitchPosition> positions) {
    return positions.get(DegradeSwitch.SHED_NORMAL) == SwitchPosition.FORCED_ON
        && (gateway.isCapacityLimited() || health.queueDepth() > 0);
  }

  /** Clients that return to a working majority need not wait: it has nothing to recover from. */
  private void forgetCutOff() {
    if (isCutOff && health.hasQuorum()) {
      gateway.onReconnected();
      ticksSinceCutOff = 0;
    }
    isCutOff = !health.hasQuorum() && context.topology().hasQuorum();
    if (ticksSinceCutOff < SETTLING) {
      ticksSinceCutOff++;
      hysteresis = new Hysteresis(CALM_MS);
    }
  }

  /** Whether startup is over. A missing quorum is not reported while the cluster first starts. */
  private boolean isStartupComplete() {
    boolean isKnown = loader.knowledge() != SettingsLoader.Knowledge.NONE;
    return (isKnown && (!degrades || ticksWithLeader >= SETTLING))
        || reporter.hasCause()
        || context.facts.nowMicros() > UP_AFTER_MICROS;
  }

  private void publishPolicyChange(PolicyHost.@Nullable StateChange given) {
    if (given == null) {
      return;
    }
    PolicyFault fault = given.fault();
    PolicyConsequence consequence = given.consequence();
    context.publish(
        fault == null || consequence == null
            ? new Fact.PolicyRecovered(given.policy())
            : new Fact.PolicyFaulted(fault, consequence),
        null);
  }

  /** Activates the replicated policy when it differs from the current one. */
  private void syncPolicy() {
    ActivePolicy active = settings.policy.current();
    PolicySource now = host.source();
    if (!degrades
        || active == null
        || active.policy().sha256().equals(loading)
        || (now != null && now.sha256().equals(active.policy().sha256()))) {
      return;
    }
    loadPolicy(active.policy(), active.by(), active.sinceMillis());
  }

  private void loadPolicy(PolicySource source, @Nullable String by, long sinceMillis) {
    loading = source.sha256();
    openLoads++;
    host.load(source)
        .whenComplete((policy, error) -> {
          boolean open =
              context.run(() -> {
                openLoads--;
                onPolicyLoaded(source, policy, error, by, sinceMillis);
              });
          if (!open && error == null) {
            policy.close();
          }
        });
  }

  private void onPolicyLoaded(
      PolicySource source,
      @Nullable Policy policy,
      @Nullable Throwable error,
      @Nullable String by,
      long sinceMillis) {
    if (policy != null) {
      if (isSuperseded(source)) {
        policy.close();
      } else {
        installPolicy(policy, by, sinceMillis, null);
        tick();
      }
    } else if (error instanceof RejectedExecutionException) {
      LOG.debug("The policy {} is loaded later: too much waits", source.name(), error);
      loading = null;
    } else if (error != null) {
      // A refused policy stays refused until another one is activated, because another attempt
      // would fail too.
      context.publish(
          new Fact.PolicyFaulted(
              faultOf(source, error),
              host.source() == null ? PolicyConsequence.BUILT_IN : PolicyConsequence.LAST_GOOD),
          null);
    }
  }

  /** Whether this or another policy was activated while this one was loading. */
  private boolean isSuperseded(PolicySource source) {
    PolicySource now = host.source();
    return now != null
        && (now.sha256().equals(source.sha256()) || !source.sha256().equals(loading));
  }

  private void installPolicy(
      Policy policy, @Nullable String by, long sinceMillis, @Nullable CommandId cause) {
    host.activate(policy);
    hysteresis = new Hysteresis(CALM_MS);
    loading = policy.source().sha256();
    context.publish(new Fact.PolicyActivated(policy.source(), by, sinceMillis), cause);
  }

  private static PolicyFault faultOf(PolicySource source, Throwable error) {
    Throwable cause = Futures.unwrap(error);
    if (cause instanceof PolicyFaultException refused) {
      return refused.fault();
    }
    LOG.warn("The policy {} could not be loaded", source.name(), error);
    return PolicyFault.of(source, 0, PolicyFault.Kind.ENGINE, cause.toString());
  }

  // Commands

  public CompletableFuture<Outcome> forceSwitch(CommandId id, SwitchCommand.ForceSwitch command) {
    Outcome refusal = refusal(command.by(), command.reason());
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    long now = clock.millis();
    return set(
        id,
        settings.switches.setting(command.name()),
        new SwitchOverride(
            command.position(),
            command.by(),
            command.reason(),
            now,
            expiryMillis(now, command.durationMs())),
        command.local());
  }

  public CompletableFuture<Outcome> chooseLevel(CommandId id, SwitchCommand.ChooseLevel command) {
    Outcome refusal = refusal(command.by(), command.reason());
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    long now = clock.millis();
    return set(
        id,
        settings.level,
        new ChosenLevel(
            command.level(),
            command.by(),
            command.reason(),
            now,
            expiryMillis(now, command.durationMs())),
        command.local());
  }

  private static @Nullable Outcome refusal(String by, String reason) {
    return by.isBlank() || by.length() > MAX_WORDS || reason.length() > MAX_WORDS
        ? new Outcome.Fail(FailReason.BAD_ARGUMENT, Explanation.NAME_NEEDED.of(MAX_WORDS))
        : null;
  }

  private static @Nullable Long expiryMillis(long now, @Nullable Long durationMs) {
    return durationMs == null ? null : Long.valueOf(now + durationMs);
  }

  private <T extends OperatorOverride> CompletableFuture<Outcome> set(
      CommandId id, Setting<T> setting, T value, boolean local) {
    if (local) {
      setting.setLocally(value);
      IOException notKept = storeLocalValues();
      reporter.setCause(id);
      tick();
      return notKept == null
          ? Outcomes.ok()
          : CompletableFuture.completedFuture(
              new Outcome.Ok(Explanation.LOCAL_SETTING_NOT_KEPT.of(Phrase.of(notKept))));
    }
    if (!gauge.hasQuorum()) {
      return Outcomes.fail(FailReason.NO_LEADER, Explanation.NOT_REPLICATED_USE_LOCAL);
    }
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    settings
        .write(setting, value)
        .whenComplete((result, error) -> {
          boolean open =
              context.run(() -> {
                try {
                  reporter.setCause(id);
                  tick();
                } finally {
                  outcome.complete(toOutcome(result));
                }
              });
          if (!open) {
            outcome.complete(toOutcome(result));
          }
        });
    return outcome;
  }

  private static Outcome toOutcome(OperationResult result) {
    return result instanceof OperationResult.Ok ? Outcome.Ok.PLAIN : Outcomes.of(result);
  }

  /** Checks a policy, replicates it, and activates it. */
  public CompletableFuture<Outcome> activate(CommandId id, SwitchCommand.ActivatePolicy command) {
    if (!degrades) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.LEVEL_WITHOUT_POLICY);
    }
    Outcome refusal = refusal(command.by(), "");
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    if (!gauge.hasQuorum()) {
      return Outcomes.fail(FailReason.NO_LEADER, Explanation.NOT_REPLICATED);
    }
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    host.load(command.policy())
        .whenComplete((policy, error) -> {
          if (error != null) {
            PolicyFault fault = faultOf(command.policy(), error);
            outcome.complete(
                new Outcome.Fail(
                    FailReason.BAD_ARGUMENT,
                    Phrase.verbatim(fault.place() + ": " + fault.message())));
          } else if (!context.run(() -> replicate(id, command, policy, outcome))) {
            policy.close();
            outcome.complete(new Outcome.Fail(FailReason.CLOSED, Explanation.CLUSTER_CLOSING.of()));
          }
        });
    return outcome;
  }

  private void replicate(
      CommandId id,
      SwitchCommand.ActivatePolicy command,
      Policy policy,
      CompletableFuture<Outcome> outcome) {
    ActivePolicy active = new ActivePolicy(command.policy(), command.by(), clock.millis());
    // The replicas return this policy meanwhile, so it is not loaded again.
    loading = command.policy().sha256();
    settings
        .write(settings.policy, active)
        .whenComplete((result, error) -> {
          boolean open =
              context.run(() -> {
                try {
                  if (result instanceof OperationResult.Ok) {
                    installPolicy(policy, command.by(), active.sinceMillis(), id);
                    tick();
                  } else {
                    // Loads the replicated policy again if it was skipped.
                    loading = null;
                    policy.close();
                  }
                } finally {
                  outcome.complete(toOutcome(result));
                }
              });
          if (!open) {
            policy.close();
            outcome.complete(toOutcome(result));
          }
        });
  }

  @Override
  public void close() {
    closed = true;
    host.close();
  }
}
