package io.lifeboat.cluster.degradation.script;

import com.google.common.util.concurrent.Uninterruptibles;
import io.lifeboat.cluster.degradation.policy.LocatedFault;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Engine;
import org.graalvm.polyglot.HostAccess;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.SandboxPolicy;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sandboxed Python context with its own thread. The calling thread waits and acts as the
 * watchdog: it interrupts work that takes too long or allocates too much. If that does not help,
 * the thread is abandoned and the host can no longer be used.
 */
final class PythonHost implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PythonHost.class);

  static final String LANGUAGE = "python";

  /** The stack size of the thread. It is large because the parser is recursive. */
  private static final long STACK_BYTES = 8L << 20;

  private static final long GLANCE_MILLIS = 2;
  private static final Duration INTERRUPT = Duration.ofMillis(100);

  /**
   * How much longer work may run before it counts as unstoppable. On a busy machine it stops late.
   */
  private static final TimeLimit STOPPING = TimeLimit.of(500, INTERRUPT.toMillis());

  private final Engine engine;
  private final Runnable onAbandoned;
  private final ExecutorService executor;
  private volatile @Nullable Thread worker;
  private volatile @Nullable Context context;
  private @Nullable Value open;
  private @Nullable Value ask;
  private @Nullable Value inspect;
  private @Nullable Value usageFinder;
  private volatile boolean abandoned;

  /**
   * @param onAbandoned called when work could not be stopped
   */
  PythonHost(Engine engine, String name, Runnable onAbandoned) {
    this.engine = engine;
    this.onAbandoned = onAbandoned;
    this.executor = Executors.newSingleThreadExecutor(work -> newThread(work, name));
  }

  private Thread newThread(Runnable work, String name) {
    Thread created = new Thread(null, work, "policy-" + name, STACK_BYTES);
    created.setDaemon(true);
    worker = created;
    return created;
  }

  boolean isAbandoned() {
    return abandoned;
  }

  /** Creates the context and loads the gate, when it is first used. */
  synchronized void start(PolicySource source) throws PolicyFaultException {
    if (open != null) {
      return;
    }
    Value gate = run(source, Budget.STARTING, this::createGate);
    open = gate.getArrayElement(0);
    ask = gate.getArrayElement(1);
    inspect = gate.getArrayElement(2);
  }

  private Value createGate() throws IOException {
    Context created =
        Context.newBuilder(LANGUAGE)
            .engine(engine)
            .sandbox(SandboxPolicy.CONSTRAINED)
            .allowHostAccess(HostAccess.CONSTRAINED)
            .out(OutputStream.nullOutputStream())
            .err(OutputStream.nullOutputStream())
            .in(InputStream.nullInputStream())
            .build();
    context = created;
    return evaluateResource("gate.py");
  }

  private Value evaluateResource(String name) throws IOException {
    return evaluate(Source.newBuilder(LANGUAGE, PythonHost.class.getResource(name)).build());
  }

  /** Runs trusted code, such as the gate itself, on the host's thread without checking it. */
  Value evaluate(Source text) {
    return Objects.requireNonNull(context).eval(text);
  }

  /** The faults that the gate found, or the function to call. */
  record OpenResult(List<LocatedFault> faults, @Nullable Value decide) {
    OpenResult {
      faults = List.copyOf(faults);
    }
  }

  /** Reads, checks and defines a policy. */
  synchronized OpenResult open(PolicySource source) throws PolicyFaultException {
    start(source);
    Value opener = Objects.requireNonNull(open);
    return run(
        source,
        Budget.LOADING,
        () -> {
          Value answer = opener.execute(source.text());
          List<LocatedFault> faults = new ArrayList<>();
          Value found = answer.getArrayElement(0);
          for (long i = 0; i < found.getArraySize(); i++) {
            faults.add(PythonValues.locatedFault(source, found.getArrayElement(i)));
          }
          return new OpenResult(faults, faults.isEmpty() ? answer.getArrayElement(1) : null);
        });
  }

  /** The usages in a policy, even in one that the gate refuses. */
  synchronized List<Usage> findUsages(PolicySource source) throws PolicyFaultException {
    start(source);
    if (usageFinder == null) {
      usageFinder = run(source, Budget.STARTING, () -> evaluateResource("usages.py"));
    }
    Value inspector = Objects.requireNonNull(inspect);
    Value finder = usageFinder;
    return run(
        source,
        Budget.LOADING,
        () -> PythonValues.usages(inspector.execute(source.text(), finder, Usage.MAX_COUNT)));
  }

  /** The text that a policy returns. */
  String evaluatePolicy(
      PolicySource source, Value decide, RequestClass request, Health health, Budget budget)
      throws PolicyFaultException {
    Value asker = Objects.requireNonNull(ask);
    return run(
        source, budget, () -> verdictText(source, invokePolicy(asker, decide, request, health)));
  }

  private static Value invokePolicy(
      Value asker, Value decide, RequestClass request, Health health) {
    return asker.execute(
        decide,
        request.kind().name(),
        request.priority().name(),
        health.hasQuorum(),
        health.leaderKnown(),
        health.quorumMargin(),
        health.commitLag(),
        health.applyLag(),
        health.queueDepth(),
        health.checksumOk(),
        health.p99Millis(),
        health.errorRate(),
        health.samples(),
        health.staleMillis(),
        health.diskFreeRatio(),
        health.level().name(),
        health.levelAgeMillis());
  }

  private static String verdictText(PolicySource source, Value answer) throws PolicyFaultException {
    if (answer.isString()) {
      return answer.asString();
    }
    throw new PolicyFaultException(PythonValues.fault(source, answer));
  }

  /**
   * Runs a piece of work on the host's thread. Returns when its budget is used up, whatever the
   * work does.
   */
  synchronized <T> T run(PolicySource source, Budget budget, Callable<T> work)
      throws PolicyFaultException {
    if (abandoned || executor.isShutdown()) {
      throw fault(source, PolicyFault.Kind.ENGINE, "its Python was stopped for good", null);
    }
    BudgetMonitor watch = new BudgetMonitor(budget);
    Future<T> result = executor.submit(() -> watch.measure(work));
    try {
      while (true) {
        try {
          return result.get(GLANCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          Optional<BudgetMonitor.ExceededLimit> excess = watch.exceededLimit();
          if (excess.isPresent()) {
            throw stopForExcess(source, excess.get(), result);
          }
        }
      }
    } catch (ExecutionException e) {
      throw toFaultException(source, e.getCause());
    } catch (InterruptedException e) {
      interrupt(result);
      Thread.currentThread().interrupt();
      throw fault(source, PolicyFault.Kind.ENGINE, "nobody waits for it any more", e);
    }
  }

  private PolicyFaultException stopForExcess(
      PolicySource source, BudgetMonitor.ExceededLimit excess, Future<?> result) {
    String rest = interrupt(result) ? "" : ", and could not be stopped: in quarantine";
    return fault(source, excess.kind(), excess.words() + rest, null);
  }

  /**
   * Returns whether the work has ended. The interrupt is repeated, because the work may just have
   * started.
   */
  private boolean interrupt(Future<?> result) {
    TimeMeter since = TimeMeter.of(Objects.requireNonNull(worker), STOPPING);
    Exception last = null;
    while (since.exceededLimit().isEmpty()) {
      try {
        Context running = context;
        if (running != null) {
          running.interrupt(INTERRUPT);
        }
        Uninterruptibles.getUninterruptibly(result, INTERRUPT);
        return true;
      } catch (ExecutionException e) {
        log.debug("A policy was interrupted", e);
        return true;
      } catch (TimeoutException | IllegalStateException e) {
        last = e;
      }
    }
    log.warn("A policy in Python does not stop; its thread is left behind", last);
    abandon();
    return false;
  }

  private void abandon() {
    abandoned = true;
    executor.shutdownNow();
    onAbandoned.run();
    closeContext();
  }

  /** Closes the context on another thread, because closing waits for the code that runs in it. */
  private void closeContext() {
    Context left = context;
    if (left != null) {
      Thread.ofPlatform()
          .daemon()
          .name("policy-close")
          .start(() -> {
            try {
              left.close(true);
            } catch (PolyglotException | IllegalStateException e) {
              log.debug("Python was closed while it ran", e);
            }
          });
    }
  }

  /**
   * An error in Python itself counts as a fault of the policy, because denied access is reported as
   * one.
   */
  private PolicyFaultException toFaultException(PolicySource source, @Nullable Throwable cause) {
    return switch (cause) {
      case PolicyFaultException fault -> fault;
      case PolyglotException e when e.isInterrupted() || e.isCancelled() ->
          fault(source, PolicyFault.Kind.TIME, "was interrupted", e);
      case PolyglotException e ->
          fault(source, PolicyFault.Kind.RUNTIME, String.valueOf(e.getMessage()), e);
      case StackOverflowError e ->
          fault(source, PolicyFault.Kind.MEMORY, "too many calls within each other", e);
      case OutOfMemoryError e -> fault(source, PolicyFault.Kind.MEMORY, "no memory left", e);
      case null, default ->
          fault(source, PolicyFault.Kind.ENGINE, "Python failed: " + cause, cause);
    };
  }

  private static PolicyFaultException fault(
      PolicySource source, PolicyFault.Kind kind, String text, @Nullable Throwable cause) {
    return new PolicyFaultException(PolicyFault.of(source, 0, kind, text), cause);
  }

  @Override
  public void close() {
    executor.shutdown();
    closeContext();
  }
}
