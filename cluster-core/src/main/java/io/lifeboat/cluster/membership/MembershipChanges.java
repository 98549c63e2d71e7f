package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.NoSuchMemberException;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SupersededException;
import io.lifeboat.cluster.quorum.Membership;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, removes and replaces servers, one change at a time (Raft §6; dissertation §4.1: two changes
 * at once could create two disjoint majorities). Runs on the conductor's thread.
 */
public final class MembershipChanges {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipChanges.class);
  private static final long ADD_LIMIT_MS = 30_000;
  private static final long REMOVE_LIMIT_MS = 15_000;
  private static final long LEADER_LIMIT_MS = 5_000;
  private static final long LOOK_MS = 50;
  private static final long START_LIMIT_MS = 60_000;
  private static final CommandId EARLIER_RUN = new CommandId("earlier-run");

  private final ClusterContext context;
  private final NodeProcesses processes;
  private final BiConsumer<NodeId, CommandId> endpointAdded;
  private final PendingRemovals unsettled;
  private final Map<NodeId, CompletableFuture<Outcome>> retirements = new HashMap<>();
  private Consumer<NodeHandle> whenAdded = handle -> {};

  /**
   * @param endpointAdded called for every new node before a message is sent to it
   */
  public MembershipChanges(
      ClusterContext context,
      NodeProcesses processes,
      BiConsumer<NodeId, CommandId> endpointAdded) {
    this.endpointAdded = endpointAdded;
    this.context = context;
    this.processes = processes;
    this.unsettled =
        new PendingRemovals(
            this::leaderHasMember, context::run, task -> context.schedule(LOOK_MS, task));
  }

  private CompletableFuture<Boolean> leaderHasMember(NodeId node) {
    return context
        .leader()
        .map(NodeHandle::membership)
        .map(leader -> leader.hasMember(node))
        .orElseGet(() -> CompletableFuture.failedFuture(new IOException("there is no leader")));
  }

  /** Sets a listener for each new voter. It runs before the next change can start. */
  public void onAdded(Consumer<NodeHandle> listener) {
    whenAdded = listener;
  }

  /** Whether a change is in progress, so that another one would be refused. */
  public boolean isChanging() {
    return context.memberChange() != null;
  }

  /** Starts a change unless it is refused. It is in progress until its outcome is known. */
  private CompletableFuture<Outcome> change(
      CommandId id, Command command, Supplier<CompletableFuture<Outcome>> start) {
    Optional<Outcome.Fail> refused = context.refusal(command);
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    CompletableFuture<Outcome> change = start.get();
    context.setMemberChange(Membership.Change.of(id, command));
    return change.handleAsync(
        (outcome, error) -> {
          context.setMemberChange(null);
          return error == null ? outcome : new Outcome.Info(Outcomes.reasonOf(error));
        },
        context::run);
  }

  // Adding

  public CompletableFuture<Outcome> add(CommandId id, NodeId node) {
    return change(id, new OperatorCommand.AddNode(node), () -> joinOnceRetired(id, node));
  }

  /** A removal that is committed late is no change in progress while it moves the files. */
  private CompletableFuture<Outcome> joinOnceRetired(CommandId id, NodeId node) {
    CompletableFuture<Outcome> retired = retirements.remove(node);
    NodeHandle former = context.find(node).orElse(null);
    if (retired == null && former != null && context.config.engine().isExternal()) {
      // The engine's own tools leave the files of a member that they remove.
      retired = new CompletableFuture<>();
      setFilesAside(former, retired);
    }
    return retired == null || retired.isDone()
        ? join(id, node)
        : retired.thenComposeAsync(_ -> join(id, node), context::run);
  }

  private CompletableFuture<Outcome> join(CommandId id, NodeId node) {
    List<NodeId> contacts = context.runningNodes().stream().map(NodeHandle::node).toList();
    try {
      context.data.checkUnused(node);
      if (ClusterContext.runsNodesAsThreads(context.config)
          && !context.network.endpoints().contains(node)) {
        context.network.add(node, context.tcp.add(node));
        endpointAdded.accept(node, id);
      }
      reserveEndpoint(node, id);
    } catch (IOException e) {
      return Outcomes.fail(FailReason.UNSAFE, Outcomes.reasonOf(e));
    }
    NodeHandle handle = context.addNode(node);
    handle.joinAsLearner();
    CompletableFuture<Void> voting = new CompletableFuture<>();
    AtomicBoolean hasStarted = new AtomicBoolean();
    processes
        .startAsLearner(
            handle,
            id,
            contacts,
            joining -> {
              hasStarted.set(true);
              Futures.forward(joining, voting);
            })
        .whenComplete((started, error) -> {
          if (error != null) {
            voting.completeExceptionally(error);
          }
        });
    return context
        .timeOutOnStall(handle, voting, ADD_LIMIT_MS)
        .handle((votes, error) -> completeAdd(id, node, hasStarted.get(), error));
  }

  /** Gives a node its links, unless it has them. Its process brings the address. */
  void reserveEndpoint(NodeId node, CommandId cause) {
    if (!context.network.endpoints().contains(node)) {
      context.network.reserve(node);
      endpointAdded.accept(node, cause);
    }
  }

  private Outcome completeAdd(
      CommandId id, NodeId node, boolean hasStarted, @Nullable Throwable error) {
    // A process that is killed while it joins also fails with an IOException.
    boolean refused = error != null && !hasStarted && wasRefused(error);
    context.run(() -> {
      if (refused) {
        processes.terminate(context.nodeHandle(node), NodeStatus.REMOVED);
        processes.endProcessFaults(node, Explanation.NODE_WAS_REMOVED.of(), id);
        context.publish(new Fact.NodeRemoved(node), null);
      }
      persistMembers();
      if (error == null) {
        whenAdded.accept(context.nodeHandle(node));
      }
    });
    if (error == null) {
      return Outcome.Ok.PLAIN;
    }
    if (refused) {
      return Outcomes.ofStartFailure(error);
    }
    if (!hasStarted && isStartFailure(error)) {
      return new Outcome.Info(Explanation.MAY_BE_LEARNER.of(Outcomes.reasonOf(error), node));
    }
    return Outcomes.isTimeout(error)
        ? new Outcome.Info(Explanation.NOT_VOTING_YET.of(node, ADD_LIMIT_MS))
        : new Outcome.Info(Explanation.ENDED_BEFORE_VOTING.of(node));
  }

  /**
   * Whether the node is certainly not a member. An embedded node asks to be added after it has
   * opened its log. An external engine adds it before it starts, so only its refusal rules that
   * out.
   */
  private boolean wasRefused(Throwable error) {
    return isStartFailure(error)
        && (!context.config.engine().isExternal()
            || Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .anyMatch(Outcomes::isRefused));
  }

  private static boolean isStartFailure(Throwable error) {
    Throwable cause = Futures.unwrap(error);
    return cause instanceof IOException && !(cause instanceof SupersededException);
  }

  // Removing

  public CompletableFuture<Outcome> remove(CommandId id, NodeId node) {
    return remove(id, node, () -> {});
  }

  /**
   * Removes a node.
   *
   * @param whenLate runs if the outcome was not known, and the node is removed afterwards
   */
  public CompletableFuture<Outcome> remove(CommandId id, NodeId node, Runnable whenLate) {
    return change(
        id,
        new OperatorCommand.RemoveNode(node),
        () -> leave(id, context.nodeHandle(node), whenLate));
  }

  /** Removes a node unless a check refuses. No other change starts while the check runs. */
  public CompletableFuture<Outcome> removeUnless(
      CommandId id, NodeId node, Supplier<CompletableFuture<Outcome.@Nullable Fail>> check) {
    return change(
        id,
        new OperatorCommand.RemoveNode(node),
        () ->
            check
                .get()
                .thenCompose(refusal ->
                    refusal == null
                        ? leave(id, context.nodeHandle(node), () -> {})
                        : CompletableFuture.completedFuture(refusal)));
  }

  /** Removes a node. If it is the leader, it first hands over, and the new leader removes it. */
  private CompletableFuture<Outcome> leave(CommandId id, NodeHandle handle, Runnable whenLate) {
    Runnable resumeEarlier = unsettled.suspend(handle.node());
    handle.setLeaving(true);
    NodeProcess process = handle.process();
    CompletableFuture<?> handedOver =
        process == null
            ? CompletableFuture.completedFuture(null)
            : processes.transferLeadership(id, handle, process);
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    context.whenDone(
        handedOver, (over, error) -> removeWhenLeaderKnown(id, handle, LEADER_LIMIT_MS, result));
    Outcome notKnown = new Outcome.Info(Explanation.REMOVAL_NOT_SETTLED.of(handle.node()));
    CompletableFuture<Outcome> inTime =
        context.environment.completeOnTimeout(
            result.copy(), notKnown, Duration.ofMillis(REMOVE_LIMIT_MS));
    var _ =
        result.thenAcceptBoth(
            inTime,
            (end, reported) -> {
              if (!(end instanceof Outcome.Ok)) {
                context.run(() -> handle.setLeaving(false));
                context.run(resumeEarlier);
              } else if (reported.equals(notKnown)) {
                context.run(whenLate);
              }
            });
    return inTime;
  }

  /**
   * The new leader becomes known with a short delay. If the handover failed, the leader removes
   * itself and leads until it is stopped.
   */
  private void removeWhenLeaderKnown(
      CommandId id, NodeHandle handle, long leftMs, CompletableFuture<Outcome> result) {
    ReconfigurableNodeProcess leader =
        context
            .leader()
            .filter(leading -> leading != handle || leftMs <= LEADER_LIMIT_MS / 2)
            .map(NodeHandle::membership)
            .orElse(null);
    if (leader != null) {
      removeViaLeader(id, handle, leader, leftMs, result);
    } else if (leftMs > 0) {
      context.schedule(LOOK_MS, () -> removeWhenLeaderKnown(id, handle, leftMs - LOOK_MS, result));
    } else {
      result.complete(
          new Outcome.Fail(
              FailReason.NO_LEADER, Explanation.NO_LEADER_TO_REMOVE.of(handle.node())));
    }
  }

  private void removeViaLeader(
      CommandId id,
      NodeHandle handle,
      ReconfigurableNodeProcess leader,
      long leftMs,
      CompletableFuture<Outcome> result) {
    context.whenDone(
        leader.removeMember(handle.node()),
        (committed, error) -> {
          if (error == null) {
            retireNode(id, handle, result);
          } else if (Futures.unwrap(error) instanceof NoSuchMemberException) {
            retireUnlessJoining(id, handle, leftMs, result);
          } else if (Outcomes.isRefused(error) && leftMs > 0) {
            // The previous change may not be committed yet. This one had no effect.
            context.schedule(
                LOOK_MS, () -> removeWhenLeaderKnown(id, handle, leftMs - LOOK_MS, result));
          } else if (Outcomes.isRefused(error)) {
            result.complete(Outcomes.ofError(error));
          } else {
            resolveRemoval(id, handle, result);
          }
        });
  }

  /** Completes a removal that got no answer, as soon as a leader knows its fate. */
  private void resolveRemoval(CommandId id, NodeHandle handle, CompletableFuture<Outcome> result) {
    var _ =
        unsettled
            .isStillMember(handle.node())
            .thenAccept(member -> {
              if (member) {
                result.complete(
                    new Outcome.Fail(
                        FailReason.ENGINE, Explanation.REMOVAL_ROLLED_BACK.of(handle.node())));
              } else {
                retireUnlessJoining(id, handle, LEADER_LIMIT_MS, result);
              }
            });
  }

  /**
   * Disposes of a node that is not a member: an earlier removal was committed late, or it was never
   * added. A running node may be joining at this moment, so it is stopped first and the leader is
   * asked once more.
   */
  private void retireUnlessJoining(
      CommandId id, NodeHandle handle, long leftMs, CompletableFuture<Outcome> result) {
    if (!handle.isUpOrStarting()) {
      retireNode(id, handle, result);
      return;
    }
    processes.terminate(handle, NodeStatus.STOPPED);
    context.publish(new Fact.NodeStopped(handle.node()), id);
    context.effects.recordChange(id, Explanation.DID_STOP, handle.node());
    context.schedule(LOOK_MS, () -> removeWhenLeaderKnown(id, handle, leftMs - LOOK_MS, result));
  }

  /** Stops the node and sets its files aside, once the configuration without it is committed. */
  private void retireNode(CommandId id, NodeHandle handle, CompletableFuture<Outcome> result) {
    retirements.put(handle.node(), result);
    processes.retire(handle, id);
    persistMembers();
    setFilesAside(handle, result);
  }

  private void setFilesAside(NodeHandle handle, CompletableFuture<Outcome> result) {
    handle
        .filesFree()
        .whenComplete((free, closeError) -> {
          try {
            processes.setFilesAside(handle.node());
            result.complete(Outcome.Ok.PLAIN);
          } catch (IOException e) {
            LOG.debug("The files of {} could not be deleted", handle.node(), e);
            result.complete(new Outcome.Ok(Explanation.FILES_NOT_DELETED.of(Outcomes.reasonOf(e))));
          }
        });
  }

  /**
   * Retires the nodes whose removal was committed without an earlier run learning of it. Such a
   * node starts as a voter, and the leader does not take it back. Call it before the nodes start.
   */
  public void finishEarlierRemovals() {
    if (!context.engine.has(Engine.Capability.MEMBERSHIP) || context.config.engine().isExternal()) {
      return;
    }
    for (NodeHandle handle : context.nodeHandles()) {
      if (handle.tookPart()) {
        var _ =
            context
                .waitUntil(() -> handle.report().role() != Role.INACTIVE, START_LIMIT_MS)
                .thenRun(() -> retireIfRemovedVoter(handle));
      }
    }
  }

  /** A learner that is no member yet is still asking to be added. */
  private void retireIfRemovedVoter(NodeHandle handle) {
    Role role = handle.report().role();
    if ((role == Role.FOLLOWER || role == Role.CANDIDATE) && !handle.isLeaving()) {
      var _ =
          unsettled
              .isStillMember(handle.node())
              .thenAccept(member -> {
                if (!member && !handle.isRemoved()) {
                  retireNode(EARLIER_RUN, handle, new CompletableFuture<>());
                }
              });
    }
  }

  /** Stores the list of members on disk, so that a later run starts the same nodes. */
  void persistMembers() {
    try {
      context.data.storeMembers(context.members());
    } catch (IOException e) {
      LOG.error("The list of members could not be kept: {}", e.toString());
    }
  }

  // Replacing

  public CompletableFuture<Outcome> replace(CommandId id, NodeId node, NodeId with) {
    return context
        .unlessRefused(new OperatorCommand.ReplaceNode(node, with), () -> add(id, with))
        .thenCompose(added -> {
          if (!(added instanceof Outcome.Ok)) {
            return CompletableFuture.completedFuture(added);
          }
          context.effects.recordChange(id, Explanation.DID_ADD, with);
          return context.call(() -> remove(id, node));
        });
  }
}
