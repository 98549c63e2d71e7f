package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.degradation.BuiltInPolicy;
import io.lifeboat.cluster.degradation.Decision;
import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.degradation.gateway.DueRequestCounter.OpenRequest;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.Treatment;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The only entry point for client requests. It looks up how a class of requests is handled now,
 * forwards admitted requests, and reports the results as facts. Thread-safe.
 */
public final class Gateway {
  /** Additional places in each queue for critical requests: enough for a failover in a burst. */
  public static final int CRITICAL_RESERVE = 1_024;

  /** How many requests can wait for a cluster with a limited capacity. */
  public static final int MAX_BACKLOG = 4_096;

  private static final String OBSERVER = NodeId.CLIENT.value();

  private final FactSink facts;
  private final long timeoutMs;
  private final AvailabilityMonitor availability;

  private final OutcomeCounter operations = new OutcomeCounter();
  private int inFlight;
  private long lastReportMicros;

  private final Sessions direct;
  private final RequestDispatcher dispatcher;
  private final StaleReads staleReads;
  private final CapacityLimit capacity;
  private final CapacityLimit replicaCapacity;
  private final ImpatientClients impatient;
  private final Breaker breaker;
  private final WaitingRequests waitingRequests;
  private final RequestClassCounters counts = new RequestClassCounters();
  private final DueRequestCounter dueRequests;
  private final RecentRequests recent = new RecentRequests();
  private volatile GatewayRules rules =
      GatewayRules.strict(DecisionTable.of(BuiltInPolicy.fullServiceTable()));
  private volatile boolean limited;
  private volatile boolean prioritizes;
  private volatile boolean isShop;

  private boolean quietReported;
  private long retriesTold;

  private long acknowledgedTerm;
  private long wokeMicros;
  private long awakeMicros;
  private long leaderSinceMicros;

  /** Sends an operation to the leader; see {@code SessionPool.submit}. */
  @FunctionalInterface
  public interface Sessions {
    CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs);
  }

  /** Sends a request once. */
  @FunctionalInterface
  public interface Attempt {
    CompletableFuture<OperationResult> send();
  }

  /** Reads from the replicas, which may be behind. */
  @FunctionalInterface
  public interface StaleReads {
    /**
     * Tries one replica after the other until one answers.
     *
     * @param read a {@link Operation.Get} or a {@link Operation.Scan}
     */
    CompletableFuture<OperationResult> read(Operation read);
  }

  /**
   * @param staleReads for reads that may be stale
   * @param timer runs retries
   * @param timeoutMs the time after which an unanswered operation ends as not known
   * @param unavailableAfterMs how long requests may stay without any acknowledgement before the
   *     service counts as unavailable
   */
  public Gateway(
      Sessions sessions,
      StaleReads staleReads,
      FactSink facts,
      SerialExecutor timer,
      long timeoutMs,
      long unavailableAfterMs) {
    Environment environment = timer.environment();
    this.breaker =
        new Breaker(
            steadyClock(environment), view -> facts.offer(OBSERVER, new Fact.BreakerChanged(view)));
    this.waitingRequests = new WaitingRequests(WaitingRequests.PATIENCE_MS, environment::nanoTime);
    this.capacity = new CapacityLimit(sessions, timer, environment::nanoTime, this::costOf);
    this.replicaCapacity =
        new CapacityLimit(
            (read, _) -> staleReads.read(read), timer, environment::nanoTime, this::costOf);
    this.impatient = new ImpatientClients(timer);
    this.direct = withLatencyMeasurement(capacity);
    this.staleReads = read -> SafeCalls.call(() -> replicaCapacity.submit(read, timeoutMs));
    this.dispatcher =
        new RequestDispatcher(
            direct,
            this.staleReads,
            this::shouldServeStale,
            timer,
            timeoutMs,
            breaker,
            environment::nanoTime);
    this.facts = facts;
    this.dueRequests = new DueRequestCounter(facts);
    this.timeoutMs = timeoutMs;
    this.availability =
        new AvailabilityMonitor(fact -> facts.offer(OBSERVER, fact), unavailableAfterMs * 1_000);
  }

  /** An open breaker would stay open for as long as the system's wall clock is set back. */
  private static InstantSource steadyClock(Environment environment) {
    long origin = environment.nanoTime();
    return () -> Instant.EPOCH.plusNanos(environment.nanoTime() - origin);
  }

  /**
   * Wraps the sessions to measure the cluster's latency for policies, excluding the time that
   * requests wait here.
   */
  private Sessions withLatencyMeasurement(Sessions sessions) {
    return (operation, limitMs) -> {
      long startMicros = facts.nowMicros();
      return SafeCalls.call(() -> sessions.submit(operation, limitMs))
          .whenComplete((result, error) -> recordResponse(result, startMicros));
    };
  }

  private synchronized void recordResponse(OperationResult result, long startMicros) {
    noteWaking();
    if (startMicros >= leaderSinceMicros) {
      long now = facts.nowMicros();
      recent.recordResult(result, now - startMicros, now);
    }
  }

  /** Requests that were open while the machine slept say nothing about the cluster. */
  private void noteWaking() {
    long now = facts.nowMicros();
    if (facts.wokeMicros() > wokeMicros) {
      wokeMicros = facts.wokeMicros();
      leaderSinceMicros = now;
      lastReportMicros = Math.min(now, lastReportMicros + now - awakeMicros);
      recent.clear();
      breaker.ignoreOpenRequests();
      availability.onWoke(awakeMicros, now);
    }
    awakeMicros = now;
  }

  /** Discards earlier results, because they say nothing about the new leader. */
  public synchronized void onLeaderReady() {
    leaderSinceMicros = facts.nowMicros();
    recent.clear();
  }

  /** Discards the results from the time when the clients were cut off from the majority. */
  public void onReconnected() {
    onLeaderReady();
    breaker.reset();
  }

  /** Changes how each class of requests is handled. Requests that were already sent continue. */
  public void setRules(GatewayRules next) {
    rules = next;
    waitingRequests.release(next, this::serve);
  }

  /**
   * Enables or disables the limits between clients and cluster.
   *
   * @param limits queue by priority, bulkhead and breaker
   */
  public void configureLimits(boolean limits, boolean retries) {
    dispatcher.configure(limits, retries);
    limited = limits || retries;
    boolean isNew = limits && !prioritizes;
    prioritizes = limits;
    if (isNew) {
      capacity.failWaiting(Reason.OVERLOADED); // they come back through the priority queue
    }
  }

  /**
   * Limits the requests per second that reach the leader; 0 for no limit. With a shop's load, the
   * replicas together answer as many.
   */
  public void limitCapacity(int requestsPerSecond) {
    capacity.set(requestsPerSecond);
    replicaCapacity.set(isShop ? requestsPerSecond : 0);
  }

  public boolean isCapacityLimited() {
    return capacity.perSecond() != null;
  }

  /** Sets whether the load is a shop's, whose requests differ in cost and are counted apart. */
  public void setShop(boolean on) {
    synchronized (this) {
      isShop = on;
      dueRequests.setSeparatesKinds(on);
    }
    replicaCapacity.set(on ? Objects.requireNonNullElse(capacity.perSecond(), 0) : 0);
  }

  private int costOf(Operation operation) {
    return isShop && operation instanceof Operation.Scan ? ShopRequest.SEARCH.cost() : 1;
  }

  /** Makes the load's clients impatient; null makes them wait for every answer. */
  public void setClientRetries(@Nullable RetryMode mode) {
    impatient.setMode(mode);
  }

  public boolean hasImpatientClients() {
    return impatient.isActive();
  }

  /** Whether requests wait here in the order of their priority. */
  public boolean isPrioritizing() {
    return prioritizes;
  }

  public CompletableFuture<OperationResult> submit(Operation operation, RequestPriority priority) {
    return submit(new RequestClass(kind(operation), priority), operation);
  }

  private static RequestKind kind(Operation operation) {
    return switch (operation) {
      case Operation.Get _ -> RequestKind.LINEARIZABLE_READ;
      case Operation.Scan _ -> RequestKind.SCAN;
      case Operation.Mark _, Operation.Restore _ -> RequestKind.ADMIN;
      case Operation.Put _, Operation.CompareAndSet _, Operation.Delete _ -> RequestKind.WRITE;
    };
  }

  /** Submits an operation of this class. The future never completes exceptionally. */
  public CompletableFuture<OperationResult> submit(RequestClass request, Operation operation) {
    return submit(request, operation, 0);
  }

  /** Submits an operation that was due this long ago. */
  public CompletableFuture<OperationResult> submit(
      RequestClass request, Operation operation, long lateMicros) {
    return admit(request, operation, lateMicros, decision -> forward(request, operation, decision));
  }

  /**
   * Submits a request of the load. It counts once, however many attempts its client makes.
   *
   * @param watcher wraps each attempt, and sees how it ends even if its client has abandoned it
   */
  public CompletableFuture<OperationResult> submitFromLoad(
      RequestClass request, Operation operation, long lateMicros, UnaryOperator<Attempt> watcher) {
    if (!impatient.isActive()) {
      return watcher.apply(() -> submit(request, operation, lateMicros)).send();
    }
    Attempt attempt = () -> forward(request, operation, rules.admissionDecision(request));
    return admit(request, operation, lateMicros, _ -> impatient.request(watcher.apply(attempt)));
  }

  /** Counts a request and its outcome, and sends it unless it is refused. */
  private CompletableFuture<OperationResult> admit(
      RequestClass request,
      Operation operation,
      long lateMicros,
      Function<Decision, CompletableFuture<OperationResult>> send) {
    long startMicros = facts.nowMicros();
    GatewayRules now = rules;
    Decision decision = now.admissionDecision(request);
    long servedTerm;
    OpenRequest open;
    synchronized (this) {
      servedTerm = acknowledgedTerm;
      counts.recordArrival(request);
      open = dueRequests.recordArrival(request, lateMicros);
      OperationResult.Fail refusal = refusal(decision, operation);
      if (refusal != null) {
        operations.record(operation, refusal, startMicros, startMicros, servedTerm);
        counts.recordResult(request, refusal, 0);
        dueRequests.recordResult(open, refusal);
        return CompletableFuture.completedFuture(refusal);
      }
      if (now.table().treatment(request) == Treatment.QUEUED) {
        counts.recordQueued(request);
      }
      inFlight++;
      availability.onRequest(startMicros);
    }
    return send.apply(decision)
        .whenComplete(
            (result, error) -> onCompleted(open, operation, startMicros, servedTerm, result));
  }

  private CompletableFuture<OperationResult> forward(
      RequestClass request, Operation operation, Decision decision) {
    OperationResult.Fail refusal = refusal(decision, operation);
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    return decision.treatment() == Treatment.QUEUED
        ? waitingRequests.hold(request, operation)
        : serve(request, operation);
  }

  /** Counts a request that was due this long ago, and that its client has skipped. */
  public synchronized void recordNotSent(
      RequestPriority priority, @Nullable RequestKind kind, long lateMicros) {
    dueRequests.recordNotSent(priority, kind, lateMicros);
  }

  private static OperationResult.@Nullable Fail refusal(Decision decision, Operation operation) {
    return switch (decision.treatment()) {
      case FULL, QUEUED -> null;
      // Writes cannot be stale.
      case STALE_READ ->
          operation.isWrite() ? new OperationResult.Fail(Reason.READ_ONLY, decision.cause()) : null;
      case READ_ONLY -> new OperationResult.Fail(Reason.READ_ONLY, decision.cause());
      case SHED -> new OperationResult.Fail(Reason.SHED, decision.cause());
    };
  }

  private boolean shouldServeStale(RequestClass request) {
    return rules.admissionDecision(request).treatment() == Treatment.STALE_READ;
  }

  private boolean isForReplica(RequestClass request, Operation operation) {
    return !operation.isWrite()
        && (request.kind() == RequestKind.LOCAL_READ || shouldServeStale(request));
  }

  /** Serves a request in full or by a replica. */
  private CompletableFuture<OperationResult> serve(RequestClass request, Operation operation) {
    GatewayRules now = rules;
    if (now.needsSpareCapacity(request)) {
      return serveIfSpareCapacity(request, operation, now.table().decision(request));
    }
    if (isForReplica(request, operation)) {
      return staleReads.read(operation);
    }
    if (limited) {
      return dispatcher.submit(request, operation);
    }
    return direct
        .submit(operation, timeoutMs)
        .thenCompose(result ->
            prioritizes
                    && result instanceof OperationResult.Fail fail
                    && fail.reason() == Reason.OVERLOADED
                ? serve(request, operation)
                : CompletableFuture.completedFuture(result));
  }

  /** Serves a request in full if there is spare capacity, and otherwise as the policy decided. */
  private CompletableFuture<OperationResult> serveIfSpareCapacity(
      RequestClass request, Operation operation, Decision decision) {
    if (isForReplica(request, operation)) {
      return dispatcher.hasSpareCapacity()
              && replicaCapacity.waitingCount() < RequestDispatcher.IN_FLIGHT
          ? staleReads.read(operation)
          : degrade(operation, decision);
    }
    return dispatcher
        .submitIfSpareCapacity(request, operation)
        .thenCompose(result ->
            result instanceof OperationResult.Fail fail && isRefusal(fail)
                ? degrade(operation, decision)
                : CompletableFuture.completedFuture(result));
  }

  private CompletableFuture<OperationResult> degrade(Operation operation, Decision decision) {
    OperationResult.Fail refusal = refusal(decision, operation);
    return refusal == null
        ? staleReads.read(operation)
        : CompletableFuture.completedFuture(refusal);
  }

  /**
   * Whether a request was refused deliberately, so that it says nothing about the cluster's health.
   */
  static boolean isRefusal(OperationResult.Fail fail) {
    return switch (fail.reason()) {
      case READ_ONLY,
          SHED,
          QUEUED_TOO_LONG,
          BREAKER_OPEN,
          OVERLOADED,
          REFUSED_BY_STORE,
          OVER_QUOTA,
          TOO_LARGE ->
          true;
      case NO_SOUND_REPLICA, NO_LEADER, EXPIRED, UNREACHABLE, DAMAGED, CLOSED -> false;
    };
  }

  private synchronized void onCompleted(
      OpenRequest open,
      Operation operation,
      long startMicros,
      long servedTerm,
      OperationResult result) {
    inFlight--;
    long now = facts.nowMicros();
    counts.recordResult(open.request(), result, now - startMicros);
    dueRequests.recordResult(open, result);
    noteFirstWrite(operation, result);
    operations.record(operation, result, startMicros, now, servedTerm);
    if (result.isServed()) {
      availability.onServed(now, inFlight > 0);
    } else if (inFlight == 0) {
      availability.onIdle(now);
    } else if (result.isRefusedByStore()) {
      availability.onRefusedByStore(now);
    }
  }

  /** Forgets the last term, because the next leader may have a lower one. */
  public synchronized void forgetTerm() {
    acknowledgedTerm = 0;
  }

  private void noteFirstWrite(Operation operation, OperationResult result) {
    if (operation.isWrite()
        && result instanceof OperationResult.Ok ok
        && ok.term() > acknowledgedTerm) {
      acknowledgedTerm = ok.term();
      reportTally();
      facts.offer(OBSERVER, new Fact.FirstWriteAcknowledged(ok.leader(), ok.term()));
    }
  }

  /** Ends requests that waited too long. Call it every few tens of milliseconds. */
  public void expire() {
    dispatcher.expire();
    waitingRequests.release(rules, this::serve);
  }

  /** Ends all queued requests. Call it when no more retries can come. */
  public void close() {
    dispatcher.close();
    waitingRequests.close();
    capacity.failWaiting(Reason.CLOSED);
    replicaCapacity.failWaiting(Reason.CLOSED);
  }

  /** The figures of each priority since the start. */
  public synchronized List<PriorityFigures> priorityFigures() {
    return counts.cumulativeFigures(this::waitingCount);
  }

  /**
   * How many requests wait for a session or a replica. Requests that wait until their class is
   * served again are not included: they are not a sign of overload, and the policy must not react
   * to them.
   */
  public int queueDepth() {
    int depth = replicaCapacity.waitingCount();
    for (RequestPriority priority : RequestPriority.values()) {
      depth += dispatcher.queueDepth(priority);
    }
    return depth;
  }

  /** How many admitted requests have no answer yet. */
  int inFlightCount() {
    return dispatcher.inFlight();
  }

  private int waitingCount(RequestPriority priority) {
    return waitingRequests.queueDepth(priority) + dispatcher.queueDepth(priority);
  }

  /** How the cluster answered in the last seconds, under the current leader. */
  public synchronized RecentResults recentResults() {
    return recent.figures(facts.nowMicros());
  }

  /**
   * How requests ended, without those that were refused.
   *
   * @param p99Millis 99th percentile of the latencies; 0 without answers
   * @param errorRate share of requests that failed or got no answer, 0 to 1; 0 without requests
   */
  public record RecentResults(double p99Millis, double errorRate, long samples) {}

  /** Checks whether requests are still acknowledged. Call it every few tens of milliseconds. */
  public synchronized void checkAvailability() {
    noteWaking();
    availability.check(facts.nowMicros());
  }

  /** Reports how all operations ended so far, for a count that starts or ends at this moment. */
  public synchronized void reportTally() {
    facts.offer(OBSERVER, operations.currentTally());
  }

  /**
   * Reports the figures since the last call. Of consecutive idle periods, only the first is
   * reported.
   */
  public synchronized void report() {
    noteWaking();
    long now = facts.nowMicros();
    long periodMs = Math.max(1, (now - lastReportMicros) / 1_000);
    lastReportMicros = now;
    reportClasses(periodMs);
    operations.report(
        periodMs, inFlight, impatient.isActive(), fact -> facts.offer(OBSERVER, fact));
  }

  private void reportClasses(long periodMs) {
    List<ClassFigures> classes = counts.drain();
    List<PriorityFigures> priorities = counts.drainPriorities(this::waitingCount);
    List<DueRequests> requests = dueRequests.drain();
    AttemptFigures attempts = impatient.drain();
    boolean quiet = attempts == null && classes.isEmpty() && requests.isEmpty() && inFlight == 0;
    if (quiet && quietReported) {
      return;
    }
    quietReported = quiet;
    RetryBudget budget = dispatcher.budget();
    long retried = budget.retryCount() - retriesTold;
    retriesTold += retried;
    facts.offer(
        OBSERVER,
        new Fact.GatewayFigures(
            periodMs,
            classes,
            priorities,
            breaker.view(),
            prioritizes ? dispatcher.inFlight() : inFlight,
            prioritizes ? RequestDispatcher.IN_FLIGHT : 0,
            retried,
            budget.remaining(),
            requests,
            attempts,
            capacity.perSecond()));
  }
}
