package io.lifeboat.cluster.node;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.CommittedLog;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.fact.ObservedFactSink;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.quorum.Connectivity;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.refusal.Refusals;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.keyvalue.StoreQuota;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources shared across the cluster: the nodes, the network, the files, and the conductor's
 * thread.
 */
public final class ClusterContext {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterContext.class);
  private static final long POLL_MS = 10;

  public final ClusterConfig config;
  public final Environment environment;
  public final Engine engine;
  public final ObservedFactSink facts;
  public final DataDirectory data;
  public final TcpEndpoints tcp;
  public final ClusterNetwork network;

  /** An external engine has its own quota instead. */
  public final StoreQuota quota;

  public final CommandEffects effects = new CommandEffects();
  private final SerialExecutor thread;
  private volatile @Nullable CurrentLeader leading;
  private final ClusterStateMonitor monitor;
  private Membership.@Nullable Change memberChange;
  private Supplier<NodeSet> injectedDamage = () -> NodeSet.NONE;
  private final AtomicReference<CommittedLog> committed = new AtomicReference<>(CommittedLog.NONE);
  private volatile Predicate<NodeId> isDamaged = node -> false;
  private volatile boolean ready;
  private volatile long highestTerm;
  private final ConcurrentSkipListMap<NodeId, NodeHandle> handles = new ConcurrentSkipListMap<>();

  public ClusterContext(
      ClusterConfig config,
      FactSink facts,
      DataDirectory data,
      TcpEndpoints tcp,
      ClusterNetwork network,
      SerialExecutor thread) {
    this.config = config;
    this.environment = thread.environment();
    this.engine = Engine.of(config.engine());
    this.quota = StoreQuota.of(environment.resources().heapBytes(), config.size());
    this.facts = new ObservedFactSink(facts);
    this.monitor = new ClusterStateMonitor(config.algorithm());
    this.facts.observe(fact -> monitor.onFact(fact, facts.nowMicros()));
    this.facts.observe(fact -> committed.updateAndGet(before -> before.next(fact)));
    this.data = data;
    this.tcp = tcp;
    this.network = network;
    this.thread = thread;
  }

  /** Whether the nodes are threads of this process. */
  public static boolean runsNodesAsThreads(ClusterConfig config) {
    return NotOffered.hasOwnClock(config.engine(), config.hosting().placement());
  }

  /** The user's own system as it is now. Callable from any thread. */
  public SystemDescription system() {
    return network.system();
  }

  public void setSystem(SystemDescription next, @Nullable CommandId cause) {
    network.setSystem(next);
    publish(new Fact.SystemChanged(next), cause);
  }

  // Nodes

  /** Adds a node. */
  public NodeHandle addNode(NodeId node) {
    return handles.computeIfAbsent(node, NodeHandle::new);
  }

  public Collection<NodeHandle> nodeHandles() {
    return handles.values();
  }

  public Optional<NodeHandle> find(NodeId node) {
    return Optional.ofNullable(handles.get(node));
  }

  public NodeHandle nodeHandle(NodeId node) {
    return find(node).orElseThrow(() -> new NoSuchNodeException(node));
  }

  /** The members of the cluster, running or not. */
  public List<NodeId> members() {
    return handles.values().stream()
        .filter(handle -> !handle.isRemoved())
        .map(NodeHandle::node)
        .toList();
  }

  public List<NodeHandle> runningNodes() {
    return handles.values().stream().filter(handle -> handle.runningProcess() != null).toList();
  }

  /** What an engine needs to open this node. */
  public NodeSetup setupOf(
      NodeHandle handle,
      LeaderListener leaders,
      Predicate<SwitchName> isOn,
      Consumer<Phrase> whenDead) {
    NodeId node = handle.node();
    Consumer<Throwable> onCrash = error -> whenDead.accept(Outcomes.reasonOf(error));
    return new NodeSetup(
        node,
        config,
        network,
        tcp,
        data.of(node),
        handle.tookPart(),
        facts,
        leaders,
        isOn,
        onCrash);
  }

  /** The members, their links and their known damage. Call this on the conductor's thread. */
  public Topology topology() {
    return state().topology();
  }

  /** What the conductor knows of the cluster. Call this on its thread. */
  public ClusterState state() {
    return monitor.state(this, isDamaged);
  }

  /** Whether an external engine's own hashes put this replica in doubt. */
  public boolean hasDifferentHash(NodeId node) {
    return config.engine().isExternal() && monitor.isReportedToDiffer(node);
  }

  /** Why this command is impossible now. Call this on the conductor's thread. */
  public Optional<Outcome.Fail> refusal(Command command) {
    ClusterState now = state();
    return Refusals.of(
        command,
        switch (command) {
          case NemesisCommand _ -> now.with(now.damage().withDistrusted(lostCopies()));
          // A leader that has just been cut off does not know it yet, and accepts a change. Raft
          // then
          // commits it or rolls it back, which scenarios use to show unfinished changes.
          case OperatorCommand.AddNode _,
              OperatorCommand.RemoveNode _,
              OperatorCommand.ReplaceNode _,
              OperatorCommand.RebuildNode _
              when now.algorithm() == Algorithm.RAFT
                  && now.claimant() != null
                  && now.leader() == null ->
              now.with(Connectivity.FULL);
          default -> now;
        });
  }

  /** Users replace an external engine's members with its own tools, which only the facts show. */
  private NodeSet lostCopies() {
    NodeSet marked = injectedDamage.get();
    return config.engine().isExternal() ? marked.or(monitor.withInjectedDamage()) : marked;
  }

  /** Starts the action that carries out a command, unless the command is refused. */
  public CompletableFuture<Outcome> unlessRefused(
      Command command, Supplier<CompletableFuture<Outcome>> action) {
    return refusal(command).map(CompletableFuture::<Outcome>completedFuture).orElseGet(action);
  }

  /** The change of members that is in progress, or null. */
  public Membership.@Nullable Change memberChange() {
    return memberChange;
  }

  public void setMemberChange(Membership.@Nullable Change change) {
    memberChange = change;
  }

  /** Sets the copies that further faults must count as lost. */
  public void setInjectedDamage(Supplier<NodeSet> nodes) {
    injectedDamage = nodes;
  }

  /** What the nodes have reported as committed. Callable from any thread. */
  public CommittedLog committedLog() {
    return Objects.requireNonNull(committed.get());
  }

  /** Sets how the {@link #topology} learns of damage. */
  public void setDamageCheck(Predicate<NodeId> check) {
    isDamaged = check;
  }

  /** The processes that run and are not frozen, in the order of their nodes. */
  public Map<NodeId, NodeProcess> runningProcesses() {
    Map<NodeId, NodeProcess> processes = new TreeMap<>();
    for (NodeHandle handle : handles.values()) {
      NodeProcess process = handle.runningProcess();
      if (process != null) {
        processes.put(handle.node(), process);
      }
    }
    return processes;
  }

  /** The states of the running nodes. */
  public List<Replica> replicas() {
    List<Replica> replicas = new ArrayList<>();
    runningProcesses().forEach((node, process) -> replicas.add(new Replica(node, process.probe())));
    return replicas;
  }

  /** A node reported that it was elected. Callable from any thread. */
  public synchronized void onLeaderElected(NodeId node, long term) {
    highestTerm = Math.max(highestTerm, term);
    if (leading == null || term >= leading.term()) {
      leading = new CurrentLeader(node, term);
      ready = false;
    }
  }

  /** Forgets all leaders, because the next one may have a lower term. Callable from any thread. */
  public synchronized void forgetLeaders() {
    leading = null;
    highestTerm = 0;
  }

  /** The highest term that had a leader in this run. */
  public long highestLeaderTerm() {
    return highestTerm;
  }

  /** A node reported that it can serve clients. Callable from any thread. */
  public synchronized void onLeaderReady(NodeId node, long term) {
    ready |= new CurrentLeader(node, term).equals(leading);
  }

  /** Whether the leader runs and has committed an entry of its term. */
  public boolean hasReadyLeader() {
    return ready && leader().isPresent();
  }

  /** A node reported that it no longer leads. Callable from any thread. */
  public synchronized void onLeadershipLost(NodeId node, long term) {
    if (new CurrentLeader(node, term).equals(leading)) {
      leading = null;
    }
  }

  /** The leader of the highest term, if it runs and has not reported that it stepped down. */
  public Optional<NodeHandle> leader() {
    CurrentLeader now = leading;
    return now == null
        ? Optional.empty()
        : runningNodes().stream().filter(handle -> handle.node().equals(now.node())).findFirst();
  }

  private record CurrentLeader(NodeId node, long term) {}

  /** Makes the engine immediately retry members that it could not reach before. */
  public void retryUnreachableMembers() {
    for (NodeHandle handle : handles.values()) {
      NodeProcess process = handle.process();
      if (process != null) {
        handles.keySet().stream()
            .filter(other -> !other.equals(handle.node()))
            .forEach(process::reconnectMember);
      }
    }
  }

  // Facts

  public void publish(Fact fact, @Nullable CommandId cause) {
    effects.onFact(fact, cause);
    facts.offer(FactRecord.CONDUCTOR, cause, fact);
  }

  // The thread

  /**
   * Runs a task on the conductor's thread. Returns false, without running it, when the cluster is
   * closing.
   */
  public boolean run(Runnable task) {
    try {
      thread.execute(() -> runSafely(task));
      return true;
    } catch (RejectedExecutionException e) {
      LOG.debug("The cluster is closing; left undone: {}", task, e);
      return false;
    }
  }

  /**
   * Starts an operation on the conductor's thread. It never completes if the cluster is closing.
   */
  public <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> operation) {
    CompletableFuture<T> result = new CompletableFuture<>();
    run(() -> Futures.forward(operation.get(), result));
    return result;
  }

  /** Runs an action on the conductor's thread when the stage has completed, however it did. */
  public <T> void whenDone(CompletionStage<T> stage, BiConsumer<T, @Nullable Throwable> action) {
    stage.whenComplete((value, error) -> run(() -> action.accept(value, error)));
  }

  /** Runs a task after a delay. The task is dropped when the cluster is closing. */
  public void schedule(long ms, Runnable task) {
    try {
      thread.schedule(() -> runSafely(task), ms, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("The cluster is closing; left undone: {}", task, e);
    }
  }

  /** Completes on the conductor's thread when the condition holds, or when the time is over. */
  public CompletableFuture<Void> waitUntil(BooleanSupplier condition, long limitMs) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    poll(condition, limitMs, over);
    return over;
  }

  private void poll(BooleanSupplier condition, long leftMs, CompletableFuture<Void> over) {
    if (leftMs <= 0 || condition.getAsBoolean()) {
      over.complete(null);
    } else {
      schedule(POLL_MS, () -> poll(condition, leftMs - POLL_MS, over));
    }
  }

  /**
   * Like {@link #waitUntil}, but the time starts again whenever this node receives a part of what
   * it has missed. How long a transfer takes depends on the data and on the link.
   */
  public CompletableFuture<Void> waitWhileCatchingUp(
      NodeHandle handle, BooleanSupplier condition, long stallMs) {
    StallDetector detector = new StallDetector(stallMs / POLL_MS);
    return waitUntil(
        () -> condition.getAsBoolean() || detector.isStalled(catchUpProgress(handle)),
        Long.MAX_VALUE);
  }

  /** Fails with a timeout if the work is open when {@link #waitWhileCatchingUp} gives up. */
  public <T> CompletableFuture<T> timeOutOnStall(
      NodeHandle handle, CompletableFuture<T> work, long stallMs) {
    CompletableFuture<T> awaited = work.copy();
    var _ =
        waitWhileCatchingUp(handle, awaited::isDone, stallMs)
            .thenRun(() -> awaited.completeExceptionally(new TimeoutException()));
    return awaited;
  }

  private static long catchUpProgress(NodeHandle handle) {
    NodeProcess process = handle.process();
    return process == null ? 0 : process.catchUpProgress();
  }

  private static void runSafely(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("A task of the conductor failed", e);
    }
  }
}
