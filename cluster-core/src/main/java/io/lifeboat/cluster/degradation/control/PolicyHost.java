package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.degradation.BuiltInPolicy;
import io.lifeboat.cluster.degradation.DecidingInputs;
import io.lifeboat.cluster.degradation.PolicyResult;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs policies on a separate thread, so that a slow script delays nothing else. If a policy
 * returns no valid table, its last valid one is used for a while, and then the built-in rules.
 * Policies are loaded on a third thread, so that the active one goes on deciding while Python
 * starts. Confined to one thread, except that {@link #load} completes on another and any thread may
 * close it.
 */
public final class PolicyHost implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyHost.class);

  /** How long a table is valid without a new one. */
  static final long GOOD_FOR_MS = 2_000;

  /**
   * The most that the time between two ticks counts. A longer gap is a stall of the machine, in
   * which the policy could not run either.
   */
  static final long MAX_TICK_MS = 200;

  /** The first answer may take longer, because requests wait for it and not for a fallback. */
  static final long FIRST_ANSWER_MS = 10_000;

  private static final int WAITING = 16;

  /** How long a policy takes to load in simulated time. */
  private static final Duration LUA_LOAD = Duration.ofMillis(20);

  private static final Duration PYTHON_LOAD = Duration.ofSeconds(2);

  private final Supplier<PolicyEngine> engines;
  private final LongSupplier millis;
  private final Environment environment;
  private final SerialExecutor thread;
  private final SerialExecutor loader;
  private volatile boolean closed;
  private volatile @Nullable Policy policy;
  private @Nullable CompletableFuture<Evaluation> asking;
  private long lastTickMillis;

  /** The clock of the times below. It leaves out stalls. */
  private long runningMillis;

  private long askedMillis;
  private @Nullable Answer lastGood;
  private @Nullable DecidingInputs lastBuiltIn;
  private long goodMillis;

  /** Since when the policy's first answer is awaited; null once it has answered or failed. */
  private @Nullable Long awaitedMillis;

  private @Nullable PolicyFault fault;
  private long faultMillis;
  private @Nullable PolicyConsequence reportedConsequence;

  /** A table, or the reason why there is none. */
  private record Evaluation(Policy by, @Nullable Answer table, @Nullable PolicyFault fault) {}

  private record Answer(PolicyResult result, DecidingInputs inputs, long acceptedSinceMicros) {}

  /**
   * The result of a tick.
   *
   * @param news a change of the policy's state since the previous tick; null when there is none
   * @param acceptedSinceMicros the answer holds for the replicas that have been current since then
   */
  record Tick(
      PolicyResult answer,
      DecidingInputs inputs,
      @Nullable StateChange news,
      long acceptedSinceMicros) {}

  /**
   * A change of the policy's state.
   *
   * @param fault null when it returns valid tables again
   */
  record StateChange(
      String policy, @Nullable PolicyFault fault, @Nullable PolicyConsequence consequence) {}

  /**
   * @param engines created with the first policy
   * @param millis a monotonic clock, in milliseconds
   */
  public PolicyHost(Environment environment, Supplier<PolicyEngine> engines, LongSupplier millis) {
    this.environment = environment;
    this.thread = environment.newExecutor("policy");
    this.loader = environment.newExecutor("policy-load");
    this.engines = engines;
    this.millis = millis;
    this.lastTickMillis = millis.getAsLong();
  }

  /**
   * Checks and loads a policy, which decides after {@link #activate}. Fails with a {@link
   * PolicyFaultException}, or with a {@link RejectedExecutionException} when too many tasks are
   * waiting.
   */
  CompletableFuture<Policy> load(PolicySource source) {
    try {
      return CompletableFuture.supplyAsync(() -> checkAndLoad(source), loader.boundedTo(WAITING));
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Policy checkAndLoad(PolicySource source) {
    requireOpen();
    environment.spend(source.language() == PolicyLanguage.PYTHON ? PYTHON_LOAD : LUA_LOAD);
    PolicyEngine engine = engines.get();
    List<PolicyFault> faults = engine.check(source);
    Policy loaded;
    try {
      if (!faults.isEmpty()) {
        throw new PolicyFaultException(faults.getFirst());
      }
      loaded = engine.load(source);
    } catch (PolicyFaultException e) {
      throw new CompletionException(e);
    }
    if (closed) {
      loaded.close();
      requireOpen();
    }
    return loaded;
  }

  private void requireOpen() {
    if (closed) {
      throw new RejectedExecutionException("the cluster is closing");
    }
  }

  /** Discards the policy's answers, after a time in which it was not asked. */
  void forgetAnswers() {
    asking = null;
    lastGood = null;
    lastBuiltIn = null;
    awaitedMillis = policy == null ? null : runningMillis;
  }

  /** Activates a loaded policy. */
  void activate(Policy next) {
    Policy before = policy;
    policy = next;
    lastGood = null;
    fault = null;
    reportedConsequence = null;
    // The silence of the previous policy does not count against this one.
    askedMillis = runningMillis;
    awaitedMillis = runningMillis;
    if (before != null) {
      dispose(before);
    }
    if (closed) {
      dispose(next);
    }
  }

  /**
   * Closes a policy that is no longer used after its last task, or on this thread when the queue is
   * full.
   */
  private void dispose(Policy over) {
    try {
      thread.boundedTo(WAITING).execute(over::close);
    } catch (RejectedExecutionException e) {
      LOG.debug("{} is closed out of turn", over.source().name(), e);
      environment.slowWork("policy-end").execute(over::close);
    }
  }

  @Nullable PolicySource source() {
    Policy now = policy;
    return now == null ? null : now.source();
  }

  /** The current table. Also requests the next one. Never waits. */
  Tick tick(Health health, StaleReader.Freshness replicas) {
    long now = advanceClock();
    collectResult(now);
    Answer good = now - goodMillis <= GOOD_FOR_MS ? lastGood : null;
    awaitedMillis = good == null && fault == null ? awaitedMillis : null;
    startEvaluation(health, replicas, now, good == null ? null : good.inputs);
    Answer answer = good == null ? askBuiltIn(health) : good;
    lastBuiltIn = good == null ? answer.inputs : null;
    faultMillis = fault == null ? faultMillis : now;
    return new Tick(
        answer.result, answer.inputs, stateChange(good != null, now), answer.acceptedSinceMicros);
  }

  /** Whether the last tick returned the built-in rules only because the policy is new. */
  boolean awaitsFirstAnswer() {
    return awaitedMillis != null;
  }

  /** Whether a working policy has yet to answer for a cluster without a quorum. */
  boolean assumesQuorum() {
    return policy != null
        && fault == null
        && (lastGood == null || lastGood.inputs.health().hasQuorum());
  }

  private Answer askBuiltIn(Health health) {
    PolicyResult result = PolicyResult.builtIn(health);
    return new Answer(
        result, DecidingInputs.of(BuiltInPolicy::table, health, result.table(), lastBuiltIn), 0);
  }

  private long advanceClock() {
    long now = millis.getAsLong();
    runningMillis += Math.min(now - lastTickMillis, MAX_TICK_MS);
    lastTickMillis = now;
    return runningMillis;
  }

  /** Whether the policy is still computing the table that a tick has requested. */
  boolean isDeciding() {
    CompletableFuture<Evaluation> answer = asking;
    return answer != null && !answer.isDone();
  }

  private void collectResult(long now) {
    CompletableFuture<Evaluation> answer = asking;
    if (answer == null) {
      return;
    }
    if (!answer.isDone()) {
      Policy silent = policy;
      boolean isLate =
          awaitedMillis == null
              ? now - askedMillis > GOOD_FOR_MS
              : now - awaitedMillis > FIRST_ANSWER_MS;
      if (silent != null && fault == null && isLate) {
        fault =
            PolicyFault.of(
                silent.source(), 0, PolicyFault.Kind.TIME, "no table in " + GOOD_FOR_MS + " ms");
      }
      return;
    }
    asking = null;
    Evaluation given = answer.resultNow();
    if (given.by.equals(policy)) {
      fault = given.fault;
      if (given.table != null) {
        lastGood = given.table;
        // The table is as old as the measurement that it was computed from.
        goodMillis = askedMillis;
      }
    }
  }

  private void startEvaluation(
      Health health, StaleReader.Freshness replicas, long now, @Nullable DecidingInputs last) {
    Policy by = policy;
    if (by != null && asking == null && !closed) {
      askedMillis = now;
      try {
        asking =
            CompletableFuture.supplyAsync(
                    () -> evaluate(by, health, replicas, last), thread.boundedTo(WAITING))
                .exceptionally(error -> engineFailure(by, error));
      } catch (RejectedExecutionException e) {
        LOG.debug("{} is not asked: too much waits, or the end has come", by.source().name(), e);
      }
    }
  }

  private static Evaluation evaluate(
      Policy by, Health health, StaleReader.Freshness replicas, @Nullable DecidingInputs last) {
    try {
      PolicyResult result = PolicyResult.of(by, health);
      DecidingInputs inputs =
          DecidingInputs.of(supposed -> PolicyTable.of(by, supposed), health, result.table(), last);
      long olderByMs = (replicas.newestMicros() - replicas.oldestMicros()) / 1_000;
      long accepted =
          olderByMs == 0 || result.holdsForOlderData(by, health, olderByMs)
              ? replicas.oldestMicros()
              : replicas.newestMicros();
      return new Evaluation(by, new Answer(result, inputs, accepted), null);
    } catch (PolicyFaultException e) {
      return new Evaluation(by, null, e.fault());
    }
  }

  /** The engine itself failed, for example because of a full stack or heap. */
  private static Evaluation engineFailure(Policy by, Throwable error) {
    Throwable cause = Futures.unwrap(error);
    LOG.warn("The policy {} failed", by.source().name(), cause);
    return new Evaluation(
        by, null, PolicyFault.of(by.source(), 0, PolicyFault.Kind.ENGINE, cause.toString()));
  }

  /**
   * The change to report, or null. A policy that fails intermittently is reported once, until it
   * has worked for a while.
   */
  private @Nullable StateChange stateChange(boolean fresh, long now) {
    Policy by = policy;
    if (by == null) {
      return null;
    }
    PolicyConsequence consequence =
        fault == null ? null : fresh ? PolicyConsequence.LAST_GOOD : PolicyConsequence.BUILT_IN;
    boolean tooSoon = consequence == null && now - faultMillis < GOOD_FOR_MS;
    if (consequence == reportedConsequence || tooSoon) {
      return null;
    }
    reportedConsequence = consequence;
    return new StateChange(by.source().name(), fault, consequence);
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    Policy last = policy;
    if (last != null) {
      dispose(last);
    }
    thread.shutdown();
    loader.shutdown();
  }
}
