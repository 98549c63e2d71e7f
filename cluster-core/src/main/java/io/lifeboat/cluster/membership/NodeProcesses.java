package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.datadir.ReplacedFiles;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.filescan.StartCheck;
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
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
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
  private BiConsumer<NodeHandle, NodeProcess> whenOpened = (slot, life) -> {};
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

  public CompletableFuture<Outcome> startManually(CommandId id, NodeHandle slot) {
    if (slot.busyWith != null) {
      return Outcomes.fail(FailReason.WRONG_STATE, slot.busyWith, slot.node);
    }
    if (slot.status == NodeStatus.REMOVED) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.REMOVED_SO_ADD, slot.node);
    }
    if (slot.life != null || slot.status == NodeStatus.STARTING) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ALREADY_RUNNING, slot.node);
    }
    List<ActiveFault> kills =
        Stream.of(FaultKind.KILL, FaultKind.MEMORY, FaultKind.DISK)
            .flatMap(kind -> faults.faultsOn(slot.node, kind).stream())
            .toList();
    kills.forEach(fault -> faults.markReverting(fault.id(), id));
    CompletableFuture<Void> starting = start(slot, id);
    kills.forEach(fault -> faults.endAfter(starting, fault.id(), id));
    return starting
        .thenCompose(joined -> whenSettled(slot))
        .handle((done, error) -> error == null ? Outcome.Ok.PLAIN : Outcomes.ofStartFailure(error));
  }

  private CompletableFuture<Void> whenSettled(NodeHandle slot) {
    CompletableFuture<Void> settled =
        slot.life == null ? CompletableFuture.completedFuture(null) : slot.life.whenSettled();
    return settled.isDone()
        ? settled
        : settled.whenCompleteAsync((done, error) -> {}, context::run);
  }

  /**
   * The start of the cluster succeeds even if a command stopped a node meanwhile, or a node is
   * quarantined.
   */
  public static @Nullable Void ignoreIfSuperseded(Throwable error) {
    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
    if (cause instanceof SupersededException || cause instanceof QuarantinedException) {
      return null;
    }
    throw new CompletionException(cause);
  }

  /** Opens the node's log on another thread and joins it to the cluster. */
  @Override
  public CompletableFuture<Void> start(NodeHandle slot, @Nullable CommandId cause) {
    if (!startsHeld.isDone()) {
      return startsHeld.thenComposeAsync(
          released -> {
            if (slot.status == NodeStatus.REMOVED || slot.busyWith != null) {
              return CompletableFuture.completedFuture(null);
            }
            return slot.life != null || slot.status == NodeStatus.STARTING
                ? slot.started
                : start(slot, cause);
          },
          context::run);
    }
    List<NodeId> members = context.members();
    if (slot.added) {
      List<NodeId> contacts = members.stream().filter(node -> !node.equals(slot.node)).toList();
      return startAsLearner(slot, cause, contacts, joining -> {});
    }
    return launch(slot, cause, life -> life.join(members, cause));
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
      NodeHandle slot,
      @Nullable CommandId cause,
      List<NodeId> contacts,
      Consumer<CompletableFuture<Void>> joining) {
    return launch(
        slot,
        cause,
        life -> {
          CompletableFuture<Void> votes =
              Objects.requireNonNull(slot.membership()).joinAsLearner(contacts, cause);
          joining.accept(votes.thenRun(() -> context.run(() -> slot.learning = false)));
        });
  }

  private CompletableFuture<Void> launch(
      NodeHandle slot, @Nullable CommandId cause, Consumer<NodeProcess> join) {
    long generation = ++slot.generation;
    slot.status = NodeStatus.STARTING;
    context.publish(new Fact.NodeStarting(slot.node), cause);
    CompletableFuture<Void> result = new CompletableFuture<>();
    CompletableFuture<Void> before = slot.filesFree;
    CompletableFuture<Void> opening = new CompletableFuture<>();
    slot.started = result;
    slot.filesFree =
        opening; // the next start waits until this one has opened the files, or has failed
    StartAttempt life = new StartAttempt(slot, generation, cause, join, result, opening);
    try {
      security.onNodeStarting(slot.node);
    } catch (IOException e) {
      slot.filesFree = before;
      onStartFailed(life, e);
      return result;
    }
    before.whenComplete(
        (free, closeError) ->
            Thread.ofPlatform()
                .name("start-" + slot.node)
                .daemon(true)
                .start(() -> openAndJoin(life)));
    return result;
  }

  /** A start in progress. */
  private record StartAttempt(
      NodeHandle slot,
      long generation,
      @Nullable CommandId cause,
      Consumer<NodeProcess> join,
      CompletableFuture<Void> result,
      CompletableFuture<Void> opening) {}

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

  private void openAndJoin(StartAttempt life) {
    NodeId node = life.slot.node;
    NodeProcess opened;
    try {
      opened =
          nodes.open(
              life.slot, life.cause, reason -> context.run(() -> onProcessDied(life, reason)));
    } catch (StartCheck.DamagedFilesException e) {
      life.opening.complete(null);
      context.run(() -> onQuarantined(life, e));
      return;
    } catch (
        Throwable
            e) { // includes an engine that cannot be loaded, and a lack of memory or disk space
      LOG.debug("{} was not started", node, e);
      life.opening.complete(null);
      if (!context.run(() -> onStartFailed(life, e))) {
        life.result.completeExceptionally(e);
      }
      return;
    }
    if (!context.run(() -> join(life, opened))) {
      opened.discard().whenComplete((done, error) -> life.opening.complete(null));
      life.result.completeExceptionally(new SupersededException(node));
    }
  }

  private void onQuarantined(StartAttempt life, StartCheck.DamagedFilesException e) {
    NodeId node = life.slot.node;
    Phrase reason = Outcomes.reasonOf(e);
    if (life.slot.generation == life.generation) {
      life.slot.status = NodeStatus.QUARANTINED;
      context.publish(new Fact.NodeQuarantined(node, reason), life.cause);
    }
    life.result.completeExceptionally(
        new QuarantinedException(Explanation.QUARANTINED.of(node, reason), e));
  }

  private void onStartFailed(StartAttempt life, Throwable e) {
    if (life.slot.generation == life.generation) {
      life.slot.status = NodeStatus.STOPPED;
    }
    NodeId node = life.slot.node;
    context.publish(new Fact.NodeStartRefused(node, Outcomes.reasonOf(e)), life.cause);
    life.result.completeExceptionally(
        new ExplainedIOException(Explanation.NOT_STARTED.of(node, Outcomes.reasonOf(e)), e));
  }

  private void join(StartAttempt life, NodeProcess opened) {
    NodeHandle slot = life.slot;
    if (slot.generation != life.generation) {
      opened.discard().whenComplete((done, error) -> life.opening.complete(null));
      CompletableFuture<Void> settled = opened.whenSettled();
      life.result.completeExceptionally(
          settled.isCompletedExceptionally()
              ? settled.exceptionNow()
              : new SupersededException(slot.node));
      return;
    }
    life.opening.complete(null);
    slot.life = opened;
    slot.status = NodeStatus.RUNNING;
    slot.tookPart = true;
    context.effects.onNodeStarted(life.cause, slot.node);
    whenOpened.accept(slot, opened);
    faults.onNodeOpened(slot, life.cause);
    began.accept(slot.node);
    security.distribute();
    context.network.acceptConnections(slot.node);
    life.join.accept(opened);
    context.retryUnreachableMembers();
    life.result.complete(null);
  }

  // Stop

  /** Ends a node's process at once. Its files are released a little later. */
  @Override
  public void terminate(NodeHandle slot, NodeStatus status) {
    // A killed process cannot store checksums of its files.
    terminate(slot, status, status == NodeStatus.STOPPED);
  }

  /**
   * Ends a node's process at once.
   *
   * @param sealed whether the checksums of its files are stored before they are released
   */
  public void terminate(NodeHandle slot, NodeStatus status, boolean sealed) {
    slot.generation++;
    slot.status = status;
    slot.busyWith = null;
    context.network.refuseConnections(slot.node);
    NodeProcess life = slot.detachProcess();
    if (status == NodeStatus.REMOVED) {
      slot.tookPart = false;
      slot.leaving = false;
    }
    if (life != null) {

      slot.filesFree = sealed ? nodes.close(slot.node, life) : life.discard();
      whenEnded.accept(slot.node);
    }
  }

  private void onProcessDied(StartAttempt life, Phrase reason) {
    if (life.slot.generation == life.generation) {
      faults
          .faultsOn(life.slot.node, FaultKind.FREEZE)
          .forEach(
              freeze -> faults.markCompleted(freeze.id(), Explanation.NODE_WAS_KILLED.of(), null));
      terminate(life.slot, NodeStatus.KILLED);
      context.publish(new Fact.NodeKilled(life.slot.node, true), null);
      context.publish(new Fact.NodeDied(life.slot.node, reason), null);
    }
  }

  public CompletableFuture<Outcome> stop(CommandId id, NodeHandle slot) {
    NodeProcess life = slot.life;
    if (slot.busyWith != null) {
      return Outcomes.fail(FailReason.WRONG_STATE, slot.busyWith, slot.node);
    }
    if (life == null || slot.status != NodeStatus.RUNNING) {
      return Outcomes.unavailable(slot);
    }
    slot.busyWith = Explanation.STOPPING;
    long generation = slot.generation;
    CompletableFuture<?> handedOver = transferLeadership(id, slot, life);
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    handedOver.whenComplete(
        (over, error) ->
            context.run(
                () -> {
                  if (slot.generation != generation) {
                    result.complete(
                        new Outcome.Fail(
                            FailReason.WRONG_STATE, Explanation.ENDED_BEFORE_STOP.of(slot.node)));
                    return;
                  }
                  terminate(slot, NodeStatus.STOPPED);
                  slot.busyWith = Explanation.STOPPING;
                  slot.filesFree.whenComplete(
                      (free, closeError) -> context.run(() -> onStopped(slot, id, result)));
                }));
    return result;
  }

  private void onStopped(NodeHandle slot, CommandId id, CompletableFuture<Outcome> result) {
    slot.busyWith = null;
    if (slot.status != NodeStatus.REMOVED) {
      context.publish(new Fact.NodeStopped(slot.node), id);
    }
    result.complete(Outcome.Ok.PLAIN);
  }

  /** A leader that stops gracefully first transfers leadership to its best follower. */
  public CompletableFuture<?> transferLeadership(
      @Nullable CommandId cause, NodeHandle slot, NodeProcess life) {
    if (life.lastReport().role() != Role.LEADER) {
      return CompletableFuture.completedFuture(null);
    }
    Topology now = context.topology();
    Topology left = now.withoutRunning(slot.node);
    Optional<NodeProcess> heir =
        context.runningNodes().stream()
            .filter(
                other ->
                    other != slot
                        && other.report().role() == Role.FOLLOWER
                        && now.isLinked(slot.node, other.node))
            .max(
                Comparator.comparing((NodeHandle other) -> left.canReachQuorum(other.node))
                    .thenComparing(other -> now.intactCopies().contains(other.node))
                    .thenComparingLong(other -> other.report().lastLogIndex()))
            .map(other -> other.life);
    if (heir.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    NodeId asked = heir.get().lastReport().node();
    return heir.get()
        .acquireLeadership()
        .orTimeout(context.config.electionTimeoutMs() * 2L, TimeUnit.MILLISECONDS)
        .whenComplete(
            (over, error) -> {
              if (error == null || !Outcomes.isRefused(error)) {
                context.effects.recordChange(cause, Explanation.DID_HAND_OVER, asked);
              }
            });
  }

  /** Ends a node that is no longer a member, and its faults. */
  public void retire(NodeHandle slot, CommandId cause) {
    Phrase why = Explanation.NODE_WAS_REMOVED.of();
    terminate(slot, NodeStatus.REMOVED);
    endProcessFaults(slot.node, why, cause);
    faults
        .faultsOn(slot.node, FaultKind.WIPED_DISK)
        .forEach(fault -> faults.markCompleted(fault.id(), why, cause));
    context.publish(new Fact.NodeRemoved(slot.node), cause);
  }

  /** Ends the faults that keep a node's process away, so that none of them starts it later. */
  public void endProcessFaults(NodeId node, Phrase why, CommandId cause) {
    Stream.of(FaultKind.KILL, FaultKind.FREEZE, FaultKind.MEMORY, FaultKind.DISK)
        .flatMap(kind -> faults.faultsOn(node, kind).stream())
        .forEach(fault -> faults.markCompleted(fault.id(), why, cause));
  }

  /** Takes the files away from a node that has ended. */
  void setFilesAside(NodeId node) throws IOException {
    nodes.setRemoteFilesAside(node);
    ReplacedFiles.move(context.data, node);
  }

  // Restart

  @Override
  public CompletableFuture<Outcome> restart(CommandId id, NodeHandle slot, long pauseMs) {
    return stop(id, slot)
        .thenCompose(
            stopped -> {
              if (!(stopped instanceof Outcome.Ok)) {
                return CompletableFuture.completedFuture(stopped);
              }
              CompletableFuture<Outcome> started = new CompletableFuture<>();
              context.schedule(
                  pauseMs,
                  () ->
                      startManually(id, slot)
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
