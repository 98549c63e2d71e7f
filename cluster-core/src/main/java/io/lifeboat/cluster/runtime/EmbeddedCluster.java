package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Redaction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A real cluster that this process runs. Every node has its own directory and TCP port. By default
 * nodes are threads, so they share one clock and heap; see {@link ClusterConfig#withHosting}.
 */
public final class EmbeddedCluster implements AuditedCluster, ClientPort {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(30);

  /** Less than a recording may take, because the directory keeps the histories of ten runs. */
  private static final long HISTORY_BYTES = 256L * 1024 * 1024;

  private final ClusterConfig config;
  private final Environment environment;
  private final boolean isRecorded;
  private final FactPump facts;
  private final BusyMachineMonitor busyMachine;
  private final CommandAudit audit;
  private final AtomicLong commandNumber = new AtomicLong();
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final CompletableFuture<Void> startResult = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final SerialExecutor starter;
  private volatile @Nullable DataDirectory directory;
  private volatile @Nullable HistoryWriter history;
  private volatile @Nullable ClusterConductor conductor;

  /** Creates a cluster that has not started. {@link #start} opens its files and ports. */
  public EmbeddedCluster(ClusterConfig config) {
    this(config, true, environmentFor(config));
  }

  /** The same, but it writes no recording into a data directory, and deletes none there. */
  public static EmbeddedCluster unrecorded(ClusterConfig config) {
    return new EmbeddedCluster(config, false, environmentFor(config));
  }

  /** A cluster whose clock never waits, so that its facts measure the machine. */
  public static EmbeddedCluster forBenchmark(ClusterConfig config) {
    return new EmbeddedCluster(config, true, Environment.real());
  }

  private static Environment environmentFor(ClusterConfig config) {
    if (config.time() == TimeMode.SIMULATED) {
      return Environment.simulated(config.seed());
    }
    return ClusterContext.runsNodesAsThreads(config) ? Environment.pausable() : Environment.real();
  }

  private EmbeddedCluster(ClusterConfig config, boolean isRecorded, Environment environment) {
    this.config = config;
    this.isRecorded = isRecorded;
    this.environment = environment;
    this.starter = environment.newExecutor("cluster-start");
    this.facts = new FactPump(environment, config.hosting().placement() != Placement.THREADS);
    this.busyMachine = new BusyMachineMonitor(environment, facts);
    if (environment.control().isEmpty()) {
      facts.subscribe(busyMachine);
    }
    this.audit = new CommandAudit(config, environment, this::dataRoot);
  }

  @Override
  public ClusterConfig config() {
    return config;
  }

  @Override
  public Environment environment() {
    return environment;
  }

  @Override
  public CompletionStage<Void> start() {
    if (started.compareAndSet(false, true)) {
      starter.execute(this::open);
      starter.shutdown();
    }
    return startResult.minimalCompletionStage();
  }

  private void open() {
    try {
      Optional<Phrase> impossible =
          NotOffered.cluster(config.engine(), config.tolerance(), config.hosting().placement())
              .or(() ->
                  NotOffered.time(
                      config.time(),
                      config.engine(),
                      config.hosting().placement(),
                      config.dataDirectory() != null));
      if (impossible.isPresent()) {
        throw new ExplainedIOException(impossible.get());
      }
      DataDirectory data =
          DataDirectory.open(config.dataDirectory(), config.size(), config.engine());
      directory = data;
      startHistoryFile(data);
      SystemDescription system = data.adoptSystem(config.system());
      facts.offer(
          FactRecord.CONDUCTOR,
          new Fact.ClusterStarting(
              data.members(config.nodes()),
              config.electionTimeoutMs(),
              config.heartbeatMs(),
              config.flushOnCommit() || config.engine().has(EngineKind.Trait.ALWAYS_FLUSHES),
              config.seed(),
              config.engine(),
              config.time() == TimeMode.SIMULATED,
              system.equals(SystemDescription.NONE) ? null : system));
      ClusterConductor opened;
      try {
        opened = new ClusterConductor(config.withSystem(system), environment, facts, data);
      } catch (IOException | RuntimeException | LinkageError e) {
        closeFiles();
        throw e;
      }
      if (!adopt(opened)) {
        opened.close();
        closeFiles();
        startResult.completeExceptionally(new IllegalStateException("closed before it started"));
        return;
      }
      Futures.forward(opened.startAll(), startResult);
    } catch (LinkageError e) {
      // Without its --add-opens flags the engine's serializer cannot load, and the engine would
      // hang later.
      startResult.completeExceptionally(
          new IllegalStateException(
              "the engine cannot load; check that Java has the flags"
                  + " --add-opens=java.base/java.util=ALL-UNNAMED"
                  + " --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
              e));
    } catch (IOException | RuntimeException e) {
      startResult.completeExceptionally(e);
    }
  }

  /** Returns false if the cluster was closed meanwhile. */
  private synchronized boolean adopt(ClusterConductor opened) {
    conductor = closed.get() ? null : opened;
    return conductor != null;
  }

  @Override
  public Submission submit(Command command, Actor actor) {
    return submit(command, actor, null);
  }

  @Override
  public Submission submit(Command command, Actor actor, @Nullable String name) {
    CommandId id = new CommandId("c" + commandNumber.incrementAndGet());
    ClusterConductor running = conductor;
    // Facts after a drill's end do not count, so changes from outside are reported first.
    if (command instanceof LogbookCommand.EndDrill && running != null) {
      return new Submission(
          id, running.auditKeys().thenCompose(_ -> request(id, command, actor, name)));
    }
    return new Submission(id, request(id, command, actor, name));
  }

  private CompletionStage<Outcome> request(
      CommandId id, Command command, Actor actor, @Nullable String name) {
    facts.offer(
        FactRecord.CONDUCTOR,
        id,
        new Fact.CommandRequested(id, RecordedValue.of(command), actor, name));
    return audit
        .runAudited(id, command, actor, () -> admit(id, command, actor))
        .whenComplete((result, error) ->
            facts.offer(
                FactRecord.CONDUCTOR, id, new Fact.CommandCompleted(id, RecordedValue.of(result))));
  }

  private CompletionStage<Outcome> admit(CommandId id, Command command, Actor actor) {
    Optional<Explanation> refusal = config.access().roleOf(actor).refusal(command);
    if (refusal.isPresent()) {
      return Outcomes.fail(FailReason.NOT_ALLOWED, refusal.get());
    }
    ClusterConductor running = conductor;
    return running == null || closed.get()
        ? Outcomes.fail(FailReason.CLOSED, Explanation.CLUSTER_NOT_RUNNING)
        : running.submit(id, command, actor);
  }

  @Override
  public CompletionStage<ClientAnswer> send(ClientRequest request) {
    ClusterConductor running = conductor;
    ClientPort port =
        running == null || closed.get()
            ? ClientPort.unavailable(Explanation.CLUSTER_NOT_RUNNING.of())
            : running.clientPort();
    return port.send(request);
  }

  @Override
  public KeyLimits limits() {
    return Engine.of(config.engine()).limits(config);
  }

  /** Writes the facts of this run next to the nodes' files, if these outlast the program. */
  private void startHistoryFile(DataDirectory data) {
    if (!isRecorded || data.isTemporary()) {
      return;
    }
    try {
      HistoryWriter writer =
          HistoryWriter.open(data.newHistoryFile(), HISTORY_BYTES, Redaction.of(data.root()));
      history = writer;
      facts.subscribe(writer);
    } catch (IOException e) {
      LOG.warn("This run goes on without a history file", e);
    }
  }

  /** The directory of the nodes' files, once the cluster is starting. */
  public Optional<Path> dataRoot() {
    ClusterConductor running = conductor;
    return running == null ? Optional.empty() : Optional.of(running.dataRoot());
  }

  @Override
  public Optional<Path> leaveData() {
    ClusterConductor running = conductor;
    return running == null
            || config.hosting().placement() == Placement.HOSTS
            || config.time() == TimeMode.SIMULATED
        ? Optional.empty()
        : Optional.of(running.retainData());
  }

  @Override
  public ClusterReport report() {
    ClusterConductor running = conductor;
    return running != null
        ? running.report()
        : new ClusterReport(List.of(), Set.of(), Set.of(), false, config.workload());
  }

  @Override
  public AutoCloseable subscribe(FactListener listener) {
    return facts.subscribe(listener);
  }

  @Override
  public CompletionStage<WriteAudit> auditWrites() {
    ClusterConductor running = conductor;
    return running == null
        ? CompletableFuture.failedFuture(new IllegalStateException("the cluster is not running"))
        : running.auditWrites();
  }

  @Override
  public CompletionStage<Fact.OperationsJudged> judgeOperations() {
    ClusterConductor running = conductor;
    return running == null
        ? CompletableFuture.failedFuture(new IllegalStateException("the cluster is not running"))
        : running.checkLinearizability();
  }

  @Override
  public Optional<ClientSummary> clients() {
    ClusterConductor running = conductor;
    return running == null ? Optional.empty() : Optional.of(running.clientSummary());
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      if (!environment.awaitQuietly(ended, CLOSE_LIMIT)) {
        LOG.warn("The cluster is still closing after {}", CLOSE_LIMIT);
      }
      return;
    }
    try {
      ClusterConductor running;
      synchronized (this) {
        running = conductor;
      }
      if (running != null) {
        running.close();
      }
      // A start in progress notices that the cluster is closed, and closes what it has opened.
      if (started.get()) {
        starter.awaitEnd(CLOSE_LIMIT);
      }
      audit.close();
      facts.offer(FactRecord.CONDUCTOR, new Fact.ClusterStopped());
      facts.close();
      busyMachine.close();
      closeFiles();
    } finally {
      ended.complete(null);
      environment.close();
    }
  }

  /** The directory comes last, because Windows cannot delete it while a file in it is open. */
  private synchronized void closeFiles() {
    if (history != null) {
      history.close();
      history = null;
    }
    if (directory != null) {
      directory.close();
      directory = null;
    }
  }
}
