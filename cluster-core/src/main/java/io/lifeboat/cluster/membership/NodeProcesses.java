package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.nemesis.ProcessControl;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SecurityPolicy;
import io.lifeboat.cluster.node.SupersededException;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.storage.datadir.ReplacedFiles;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, stops and restarts the node processes. Runs on the conductor's thread. */
public final class NodeProcesses implements ProcessControl {
  private static final Logger LOG = LoggerFactory.getLogger(NodeProcesses.class);

  private final ClusterContext context;
  private final FaultLifecycle faults;
  private final NodeFactory nodes;
  private final SecurityPolicy security;
  private final Consumer<NodeId> began;
  private BiConsumer<NodeHandle, NodeProcess> whenOpened = (handle, process) -> {};
  private Consumer<NodeId> whenEnded = node -> {};
  private CompletableFuture<?> startsHeld = CompletableFuture.completedFuture(null);

  /**
   * @param began called for every started node, on the conductor's thread
   */
  public NodeProcesses(
      ClusterContext context,
      FaultLifecycle faults,
      NodeFactory nodes,
      SecurityPolicy security,
      Consumer<NodeId> began) {
    this.context = context;
    this.faults = faults;
    this.nodes = nodes;
    this.security = security;
    this.began = began;
  }

  // Start

  public CompletableFuture<Outcome> startManually(CommandId id, NodeHandle handle) {
    Optional<Outcome.Fail> refused = context.refusal(new OperatorCommand.StartNode(handle.node()));
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    List<ActiveFault> kills =
        Stream.of(FaultKind.KILL, FaultKind.MEMORY, FaultKind.DISK)
            .flatMap(kind -> faults.faultsOn(handle.node(), kind).stream())
            .toList();
    kills.forEach(fault -> faults.markReverting(fault.id(), id));
    CompletableFuture<Void> starting = start(handle, id).thenCompose(joined -> whenSettled(handle));
    kills.forEach(fault -> faults.endAfter(starting, fault.id(), id));
    return starting.handle(
        (done, error) -> error == null ? Outcome.Ok.PLAIN : Outcomes.ofStartFailure(error));
  }

  /** If the process exits instead, this fails after the conductor has reported the exit. */
  private CompletableFuture<Void> whenSettled(NodeHandle handle) {
    CompletableFuture<Void> settled =
        handle.process() == null
            ? CompletableFuture.completedFuture(null)
            : handle.process().whenSettled();
    return settled.state() == Future.State.SUCCESS
        ? settled
        : settled.whenCompleteAsync((done, error) -> {}, context::run);
  }

  /**
   * The start of the cluster succeeds even if a command stopped a node meanwhile, or a node is
   * quarantined.
   */
  public static @Nullable Void ignoreIfSuperseded(Throwable error) {
    Throwable cause = Futures.unwrap(error);
    if (cause instanceof SupersededException || cause instanceof QuarantinedException) {
      return null;
    }
    throw new CompletionException(cause);
  }

  /** Opens the node's log on another thread and joins it to the cluster. */
  @Override
  public CompletableFuture<Void> start(NodeHandle handle, @Nullable CommandId cause) {
    if (!startsHeld.isDone()) {
      return startsHeld.thenComposeAsync(
          released -> {
            if (handle.isRemoved() || handle.isBusy()) {
              return CompletableFuture.completedFuture(null);
            }
            return handle.isUpOrStarting() ? handle.started() : start(handle, cause);
          },
          context::run);
    }
    List<NodeId> members = context.members();
    if (handle.wasAdded()) {
      List<NodeId> contacts = members.stream().filter(node -> !node.equals(handle.node())).toList();
      return startAsLearner(handle, cause, contacts, joining -> {});
    }
    return launch(handle, cause, process -> process.join(members, cause));
  }

  /** Until then, a fault that ends does not start its node. It does so later, if still needed. */
  public void holdStartsUntil(CompletableFuture<?> released) {
    startsHeld = released;
  }

  /**
   * Starts a Raft node that joins a running cluster.
   *
   * @param joining receives a future that completes when the node can vote
   */
  CompletableFuture<Void> startAsLearner(
      NodeHandle handle,
      @Nullable CommandId cause,
      List<NodeId> contacts,
      Consumer<CompletableFuture<Void>> joining) {
    return launch(
        handle,
        cause,
        process -> {
          CompletableFuture<Void> votes =
              Objects.requireNonNull(handle.membership()).joinAsLearner(contacts, cause);
          joining.accept(votes.thenRun(() -> context.run(() -> handle.setLearner(false))));
        });
  }

  private CompletableFuture<Void> launch(
      NodeHandle handle, @Nullable CommandId cause, Consumer<NodeProcess> join) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    long generation = handle.beginStart(result);
    context.publish(new Fact.NodeStarting(handle.node()), cause);
    CompletableFuture<Void> opening = new CompletableFuture<>();
    StartAttempt attempt = new StartAttempt(handle, generation, cause, join, result, opening);
    try {
      security.onNodeStarting(handle.node());
    } catch (IOException e) {
      onStartFailed(attempt, e);
      return result;
    }
    CompletableFuture<Void> before = handle.filesFree();
    // The next start waits until this one has opened the files, or has failed.
    handle.holdFilesUntil(opening);
    before.whenComplete((free, closeError) ->
        context.environment.slowWork("start-" + handle.node()).execute(() -> openAndJoin(attempt)));
    return result;
  }

  /** A start in progress. */
  private record StartAttempt(
      NodeHandle handle,
      long generation,
      @Nullable CommandId cause,
      Consumer<NodeProcess> join,
      CompletableFuture<Void> result,
      CompletableFuture<Void> opening) {
    /** Whether the node has been neither stopped nor started again since. */
    boolean isCurrent() {
      return handle.generation() == generation;
    }
  }

  /**
   * Sets a listener that is called for each started node before it joins. It runs on the
   * conductor's thread.
   */
  public void onOpened(BiConsumer<NodeHandle, NodeProcess> listener) {
    whenOpened = listener;
  }

  /** Sets a listener for the end of each process. It runs on the conductor's thread. */
  public void onEnded(Consumer<NodeId> listener) {
    whenEnded = listener;
  }

  private void openAndJoin(StartAttempt attempt) {
    NodeId node = attempt.handle.node();
    NodeProcess opened;
    try {
      opened =
          nodes.open(
              attempt.handle,
              attempt.cause,
              reason -> context.run(() -> onProcessDied(attempt, reason)));
    } catch (StartCheck.DamagedFilesException e) {
      attempt.opening.complete(null);
      context.run(() -> onQuarantined(attempt, e));
      return;
    } catch (
        Throwable
            e) { // includes an engine that cannot be loaded, and a lack of memory or disk space
      LOG.debug("{} was not started", node, e);
      attempt.opening.complete(null);
      if (!context.run(() -> onStartFailed(attempt, e))) {
        attempt.result.completeExceptionally(e);
      }
      return;
    }
    if (!context.run(() -> join(attempt, opened))) {
      opened.discard().whenComplete((done, error) -> attempt.opening.complete(null));
      attempt.result.completeExceptionally(new SupersededException(node));
    }
  }

  private void onQuarantined(StartAttempt attempt, StartCheck.DamagedFilesException e) {
    NodeId node = attempt.handle.node();
    Phrase reason = Outcomes.reasonOf(e);
    if (attempt.isCurrent()) {
      attempt.handle.quarantine();
      context.publish(new Fact.NodeQuarantined(node, reason), attempt.cause);
    }
    attempt.result.completeExceptionally(
        new QuarantinedException(Explanation.QUARANTINED.of(node, reason), e));
  }

  private void onStartFailed(StartAttempt attempt, Throwable e) {
    if (attempt.isCurrent()) {
      attempt.handle.failStart();
    }
    NodeId node = attempt.handle.node();
    // A late failure says nothing about a node that has been started again or removed.
    if (!attempt.handle.isUpOrStarting() && !attempt.handle.isRemoved()) {
      context.publish(new Fact.NodeStartRefused(node, Outcomes.reasonOf(e)), attempt.cause);
    }
    attempt.result.completeExceptionally(
        new ExplainedIOException(Explanation.NOT_STARTED.of(node, Outcomes.reasonOf(e)), e));
  }

  private void join(StartAttempt attempt, NodeProcess opened) {
    NodeHandle handle = attempt.handle;
    if (!attempt.isCurrent()) {
      opened.discard().whenComplete((done, error) -> attempt.opening.complete(null));
      CompletableFuture<Void> settled = opened.whenSettled();
      attempt.result.completeExceptionally(
          settled.isCompletedExceptionally()
              ? settled.exceptionNow()
              : new SupersededException(handle.node()));
      return;
    }
    attempt.opening.complete(null);
    handle.attach(opened);
    context.effects.onNodeStarted(attempt.cause, handle.node());
    whenOpened.accept(handle, opened);
    faults.onNodeOpened(handle, attempt.cause);
    began.accept(handle.node());
    security.distribute();
    context.network.acceptConnections(handle.node());
    attempt.join.accept(opened);
    context.retryUnreachableMembers();
    attempt.result.complete(null);
  }

  // Stop

  /** Ends a node's process at once. Its files are released a little later. */
  @Override
  public void terminate(NodeHandle handle, NodeStatus status) {
    // A killed process cannot store checksums of its files.
    terminate(handle, status, status == NodeStatus.STOPPED);
  }

  /**
   * Ends a node's process at once.
   *
   * @param sealed whether the checksums of its files are stored before they are released
   */
  public void terminate(NodeHandle handle, NodeStatus status, boolean sealed) {
    context.network.refuseConnections(handle.node());
    NodeProcess process = handle.terminate(status);
    if (process != null) {
      handle.holdFilesUntil(sealed ? nodes.close(handle.node(), process) : process.discard());
      whenEnded.accept(handle.node());
    }
  }

  private void onProcessDied(StartAttempt attempt, Phrase reason) {
    if (attempt.isCurrent()) {
      faults.completeAll(
          attempt.handle.node(), Explanation.NODE_WAS_KILLED.of(), null, FaultKind.FREEZE);
      terminate(attempt.handle, NodeStatus.KILLED);
      context.publish(new Fact.NodeKilled(attempt.handle.node(), true), null);
      context.publish(new Fact.NodeDied(attempt.handle.node(), reason), null);
    }
  }

  public CompletableFuture<Outcome> stop(CommandId id, NodeHandle handle) {
    Optional<Outcome.Fail> refused = context.refusal(new OperatorCommand.StopNode(handle.node()));
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    handle.beginOperation(Explanation.STOPPING);
    long generation = handle.generation();
    return transferLeadership(id, handle, handle.requireProcess())
        .handleAsync((over, error) -> completeStop(id, handle, generation), context::run)
        .thenCompose(stopped -> stopped);
  }

  private CompletableFuture<Outcome> completeStop(
      CommandId id, NodeHandle handle, long generation) {
    if (handle.generation() != generation) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ENDED_BEFORE_STOP, handle.node());
    }
    terminate(handle, NodeStatus.STOPPED);
    handle.beginOperation(Explanation.STOPPING);
    return handle
        .filesFree()
        .handleAsync((free, closeError) -> onStopped(id, handle), context::run);
  }

  private Outcome onStopped(CommandId id, NodeHandle handle) {
    handle.endOperation();
    if (!handle.isRemoved()) {
      context.publish(new Fact.NodeStopped(handle.node()), id);
    }
    return Outcome.Ok.PLAIN;
  }

  /** A leader that stops gracefully first transfers leadership to its best follower. */
  public CompletableFuture<?> transferLeadership(
      @Nullable CommandId cause, NodeHandle handle, NodeProcess process) {
    if (process.lastReport().role() != Role.LEADER) {
      return CompletableFuture.completedFuture(null);
    }
    Topology topology = context.topology();
    Topology left = topology.withoutRunning(handle.node());
    Optional<NodeProcess> heir =
        context.runningNodes().stream()
            .filter(other ->
                other != handle
                    && other.report().role() == Role.FOLLOWER
                    && topology.isLinked(handle.node(), other.node()))
            .max(
                Comparator.comparing((NodeHandle other) -> left.canReachQuorum(other.node()))
                    .thenComparing(other -> topology.intactCopies().contains(other.node()))
                    .thenComparingLong(other -> other.report().lastLogIndex()))
            .map(NodeHandle::process);
    if (heir.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    NodeId asked = heir.get().lastReport().node();
    return context
        .environment
        .orTimeout(
            heir.get().acquireLeadership(),
            Duration.ofMillis(context.config.electionTimeoutMs() * 2L))
        .whenComplete((over, error) -> {
          if (error == null || !Outcomes.isRefused(error)) {
            context.effects.recordChange(cause, Explanation.DID_HAND_OVER, asked);
          }
        });
  }

  /** Ends a node that is no longer a member, and its faults. */
  public void retire(NodeHandle handle, CommandId cause) {
    Phrase reason = Explanation.NODE_WAS_REMOVED.of();
    terminate(handle, NodeStatus.REMOVED);
    endProcessFaults(handle.node(), reason, cause);
    faults.completeAll(handle.node(), reason, cause, FaultKind.WIPED_DISK);
    if (context.config.engine().isExternal()) {
      // A member that is added again stands for a new machine.
      faults.completeAll(handle.node(), reason, cause, FaultKind.SLOW_DISK, FaultKind.STARVED_HOST);
    }
    context.publish(new Fact.NodeRemoved(handle.node()), cause);
  }

  /** Ends the faults that keep a node's process away, so that none of them starts it later. */
  public void endProcessFaults(NodeId node, Phrase reason, CommandId cause) {
    faults.completeAll(
        node, reason, cause, FaultKind.KILL, FaultKind.FREEZE, FaultKind.MEMORY, FaultKind.DISK);
  }

  /** Takes the files away from a node that has ended. */
  void setFilesAside(NodeId node) throws IOException {
    nodes.setRemoteFilesAside(node);
    ReplacedFiles.move(context.data, node);
  }

  // Restart

  @Override
  public CompletableFuture<Outcome> restart(CommandId id, NodeHandle handle, long pauseMs) {
    return stop(id, handle)
        .thenCompose(stopped -> {
          if (!(stopped instanceof Outcome.Ok)) {
            return CompletableFuture.completedFuture(stopped);
          }
          CompletableFuture<Outcome> started = new CompletableFuture<>();
          context.schedule(
              pauseMs,
              () ->
                  startManually(id, handle)
                      .whenComplete((outcome, error) -> started.complete(outcome)));
          return started;
        });
  }

  /** Thrown when a node's files are damaged. It does not take part until they are repaired. */
  static final class QuarantinedException extends ExplainedIOException {
    private static final long serialVersionUID = 1L;

    QuarantinedException(Phrase message, Throwable cause) {
      super(message, cause);
    }
  }
}
