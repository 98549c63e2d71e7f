package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.MembershipLife;
import io.lifeboat.cluster.engine.NoMemberException;
import io.lifeboat.cluster.engine.NodeLife;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SupersededException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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

  private final ClusterContext context;
  private final FaultLifecycle faults;
  private final NodeProcesses processes;
  private final BiConsumer<NodeId, CommandId> endpointAdded;
  private final UnsettledRemovals unsettled;
  private @Nullable Phrase underWay;

  /**
   * @param endpointAdded called for every new node before a message is sent to it
   */
  public MembershipChanges(
      ClusterContext context,
      FaultLifecycle faults,
      NodeProcesses processes,
      BiConsumer<NodeId, CommandId> endpointAdded) {
    this.endpointAdded = endpointAdded;
    this.context = context;
    this.faults = faults;
    this.processes = processes;
    this.unsettled =
        new UnsettledRemovals(
            this::leaderHasMember, context::run, task -> context.later(LOOK_MS, task));
  }

  private CompletableFuture<Boolean> leaderHasMember(NodeId node) {
    return context
        .leader()
        .map(NodeSlot::membership)
        .map(leader -> leader.hasMember(node))
        .orElseGet(() -> CompletableFuture.failedFuture(new IOException("there is no leader")));
  }

  /** Whether a change is in progress, so that another one would be refused. */
  public boolean isChanging() {
    return underWay != null;
  }

  private CompletableFuture<Outcome> busy() {
    return Outcomes.done(
        FailReason.WRONG_STATE, Explanation.CHANGE_IN_PROGRESS, Objects.requireNonNull(underWay));
  }

  /** Marks the change as in progress until its outcome is known. */
  private CompletableFuture<Outcome> during(Phrase what, CompletableFuture<Outcome> change) {
    underWay = what;
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    change.whenComplete(
        (outcome, error) ->
            context.run(
                () -> {
                  underWay = null;
                  result.complete(
                      error == null ? outcome : new Outcome.Info(Outcomes.reasonOf(error)));
                }));
    return result;
  }

  // Adding

  public CompletableFuture<Outcome> add(CommandId id, NodeId node) {
    if (underWay != null) {
      return busy();
    }
    CompletableFuture<Outcome> refused = refuseToAdd(node);
    return refused != null ? refused : during(Explanation.ADDING.of(node), join(id, node));
  }

  private @Nullable CompletableFuture<Outcome> refuseToAdd(NodeId node) {
    if (node.isClient()) {
      return Outcomes.done(FailReason.BAD_ARGUMENT, Explanation.CLIENT_IS_NO_MEMBER);
    }
    boolean member =
        context.find(node).filter(slot -> slot.status != NodeStatus.REMOVED).isPresent();
    if (member) {
      return Outcomes.done(FailReason.WRONG_STATE, Explanation.ALREADY_MEMBER, node);
    }
    if (isQuorumLost()) {
      return untilMajority(FailReason.NO_LEADER, Explanation.CANNOT_ADD_WITHOUT_QUORUM);
    }
    return context.leader().isEmpty()
        ? Outcomes.done(FailReason.NO_LEADER, Explanation.NO_LEADER_TO_ADD, node)
        : null;
  }

  private CompletableFuture<Outcome> join(CommandId id, NodeId node) {
    List<NodeId> contacts = context.running().stream().map(slot -> slot.node).toList();
    try {
      context.data.checkUnused(node);
      if (!context.network.endpoints().contains(node)) {
        if (context.config.hosting().placement() == Placement.THREADS) {
          context.network.add(node, context.tcp.add(node));
        } else {
          context.network.reserve(node);
        }
        endpointAdded.accept(node, id);
      }
    } catch (IOException e) {
      return CompletableFuture.completedFuture(
          new Outcome.Fail(FailReason.UNSAFE, Outcomes.reasonOf(e)));
    }
    NodeSlot slot = context.open(node);
    slot.added = true;
    slot.learning = true;
    CompletableFuture<Void> voting = new CompletableFuture<>();
    processes
        .startAsLearner(slot, id, contacts, joining -> follow(joining, voting))
        .whenComplete(
            (started, error) -> {
              if (error != null) {
                voting.completeExceptionally(error);
              }
            });
    return voting
        .orTimeout(ADD_LIMIT_MS, TimeUnit.MILLISECONDS)
        .handle((votes, error) -> added(node, error));
  }

  private static void follow(CompletableFuture<Void> from, CompletableFuture<Void> to) {
    from.whenComplete(
        (done, error) -> {
          if (error == null) {
            to.complete(null);
          } else {
            to.completeExceptionally(error);
          }
        });
  }

  private Outcome added(NodeId node, @Nullable Throwable error) {
    boolean refused = error != null && wasRefused(error);
    context.run(
        () -> {
          if (refused) {
            processes.end(context.slot(node), NodeStatus.REMOVED);
          }
          note();
        });
    if (error == null) {
      return Outcome.Ok.PLAIN;
    }
    if (refused) {
      return Outcomes.refusedToStart(error);
    }
    return Outcomes.isTimeout(error)
        ? new Outcome.Info(Explanation.NOT_VOTING_YET.of(node, ADD_LIMIT_MS))
        : new Outcome.Info(Explanation.ENDED_BEFORE_VOTING.of(node));
  }

  /** Whether the node's log could not be opened, so that it never asked to be added. */
  private static boolean wasRefused(Throwable error) {
    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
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
    if (underWay != null) {
      return busy();
    }
    CompletableFuture<Outcome> refused = refuseToRemove(node);
    return refused != null
        ? refused
        : during(Explanation.REMOVING.of(node), leave(id, context.slot(node), whenLate));
  }

  private @Nullable CompletableFuture<Outcome> refuseToRemove(NodeId node) {
    NodeSlot slot = context.slot(node);
    if (slot.status == NodeStatus.REMOVED) {
      return Outcomes.done(FailReason.NOTHING_TO_DO, Explanation.ALREADY_REMOVED, node);
    }
    if (slot.busyWith != null) {
      return Outcomes.done(FailReason.WRONG_STATE, slot.busyWith, node);
    }
    int left = context.members().size() - 1;
    long up = context.running().stream().filter(other -> other != slot).count();
    if (left == 0) {
      return Outcomes.done(FailReason.UNSAFE, Explanation.LAST_MEMBER, node);
    }
    if (isQuorumLost()) {
      return untilMajority(FailReason.UNSAFE, Explanation.CANNOT_REMOVE_WITHOUT_QUORUM);
    }
    if (up < Quorum.of(left)) {
      return Outcomes.done(FailReason.UNSAFE, Explanation.WOULD_LOSE_QUORUM, node, up, left);
    }
    return context.leader().isEmpty()
        ? Outcomes.done(FailReason.NO_LEADER, Explanation.NO_LEADER_TO_REMOVE, node)
        : null;
  }

  private boolean isQuorumLost() {
    return voters(context.running()) < Quorum.of(voters(context.slots()));
  }

  private static int voters(Collection<NodeSlot> slots) {
    return (int)
        slots.stream().filter(slot -> slot.status != NodeStatus.REMOVED && !slot.learning).count();
  }

  /**
   * Refuses a membership change for lack of a majority. The change is a log entry, so a majority
   * must acknowledge it.
   */
  private CompletableFuture<Outcome> untilMajority(FailReason reason, Explanation refusal) {
    return Outcomes.done(reason, refusal, voters(context.running()), voters(context.slots()));
  }

  /** Removes a node. If it is the leader, it first hands over, and the new leader removes it. */
  private CompletableFuture<Outcome> leave(CommandId id, NodeSlot slot, Runnable whenLate) {
    Runnable resumeEarlier = unsettled.suspend(slot.node);
    NodeLife life = slot.life;
    CompletableFuture<?> handedOver =
        life == null ? CompletableFuture.completedFuture(null) : processes.handOver(id, slot, life);
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    handedOver.whenComplete(
        (over, handOverError) ->
            context.run(() -> takeOutOnceLed(id, slot, LEADER_LIMIT_MS, result)));
    Outcome notKnown = new Outcome.Info(Explanation.REMOVAL_NOT_SETTLED.of(slot.node));
    CompletableFuture<Outcome> inTime =
        result.copy().completeOnTimeout(notKnown, REMOVE_LIMIT_MS, TimeUnit.MILLISECONDS);
    var _ =
        result.thenAcceptBoth(
            inTime,
            (end, told) -> {
              if (!(end instanceof Outcome.Ok)) {
                context.run(resumeEarlier);
              } else if (told.equals(notKnown)) {
                context.run(whenLate);
              }
            });
    return inTime;
  }

  /**
   * The new leader becomes known with a short delay. If the handover failed, the leader removes
   * itself and leads until it is stopped.
   */
  private void takeOutOnceLed(
      CommandId id, NodeSlot slot, long leftMs, CompletableFuture<Outcome> result) {
    MembershipLife leader =
        context
            .leader()
            .filter(leading -> leading != slot || leftMs <= LEADER_LIMIT_MS / 2)
            .map(NodeSlot::membership)
            .orElse(null);
    if (leader != null) {
      takeOut(id, slot, leader, leftMs, result);
    } else if (leftMs > 0) {
      context.later(LOOK_MS, () -> takeOutOnceLed(id, slot, leftMs - LOOK_MS, result));
    } else {
      result.complete(
          new Outcome.Fail(FailReason.NO_LEADER, Explanation.NO_LEADER_TO_REMOVE.of(slot.node)));
    }
  }

  private void takeOut(
      CommandId id,
      NodeSlot slot,
      MembershipLife leader,
      long leftMs,
      CompletableFuture<Outcome> result) {
    leader
        .removeMember(slot.node)
        .whenComplete(
            (committed, error) ->
                context.run(
                    () -> {
                      if (error == null) {
                        putAway(id, slot, result);
                      } else if (Outcomes.unwrapped(error) instanceof NoMemberException) {
                        putAwayUnlessItJoins(id, slot, leftMs, result);
                      } else if (Outcomes.isRefused(error) && leftMs > 0) {
                        // The previous change may not be committed yet. This one had no effect.
                        context.later(
                            LOOK_MS, () -> takeOutOnceLed(id, slot, leftMs - LOOK_MS, result));
                      } else if (Outcomes.isRefused(error)) {
                        result.complete(Outcomes.ofError(error));
                      } else {
                        settle(id, slot, result);
                      }
                    }));
  }

  /** Completes a removal that got no answer, as soon as a leader knows its fate. */
  private void settle(CommandId id, NodeSlot slot, CompletableFuture<Outcome> result) {
    var _ =
        unsettled
            .isStillMember(slot.node)
            .thenAccept(
                member -> {
                  if (member) {
                    result.complete(
                        new Outcome.Fail(
                            FailReason.ENGINE, Explanation.REMOVAL_ROLLED_BACK.of(slot.node)));
                  } else {
                    putAwayUnlessItJoins(id, slot, LEADER_LIMIT_MS, result);
                  }
                });
  }

  /**
   * Disposes of a node that is not a member: an earlier removal was committed late, or it was never
   * added. A running node may be joining at this moment, so it is stopped first and the leader is
   * asked once more.
   */
  private void putAwayUnlessItJoins(
      CommandId id, NodeSlot slot, long leftMs, CompletableFuture<Outcome> result) {
    if (slot.life == null && slot.status != NodeStatus.STARTING) {
      putAway(id, slot, result);
      return;
    }
    processes.end(slot, NodeStatus.STOPPED);
    context.effects.note(id, Explanation.DID_STOP, slot.node);
    context.later(LOOK_MS, () -> takeOutOnceLed(id, slot, leftMs - LOOK_MS, result));
  }

  /** Stops the node and deletes its files, once the configuration without it is committed. */
  private void putAway(CommandId id, NodeSlot slot, CompletableFuture<Outcome> result) {
    processes.end(slot, NodeStatus.REMOVED);
    for (FaultKind kind : List.of(FaultKind.KILL, FaultKind.FREEZE)) {
      faults
          .on(slot.node, kind)
          .forEach(fault -> faults.completed(fault.id(), Explanation.NODE_WAS_REMOVED.of(), id));
    }
    context.observed(new Fact.NodeRemoved(slot.node), id);
    note();
    slot.filesFree.whenComplete(
        (free, closeError) -> {
          try {
            processes.deleteFiles(slot.node);
            result.complete(Outcome.Ok.PLAIN);
          } catch (IOException e) {
            LOG.debug("The files of {} could not be deleted", slot.node, e);
            result.complete(new Outcome.Ok(Explanation.FILES_NOT_DELETED.of(Outcomes.reasonOf(e))));
          }
        });
  }

  /** Stores the list of members on disk, so that a later run starts the same nodes. */
  private void note() {
    try {
      context.data.noteMembers(context.members());
    } catch (IOException e) {
      LOG.error("The list of members could not be kept: {}", e.toString());
    }
  }

  // Replacing

  public CompletableFuture<Outcome> replace(CommandId id, NodeId node, NodeId with) {
    if (underWay != null) {
      return busy();
    }
    NodeSlot slot = context.slot(node);
    if (slot.status == NodeStatus.REMOVED) {
      return Outcomes.done(FailReason.NOTHING_TO_DO, Explanation.ALREADY_REMOVED, node);
    }
    if (slot.busyWith != null) {
      return Outcomes.done(FailReason.WRONG_STATE, slot.busyWith, node);
    }
    CompletableFuture<Outcome> refused = refuseToAdd(with);
    if (refused != null) {
      return refused;
    }
    return add(id, with)
        .thenCompose(
            added -> {
              if (!(added instanceof Outcome.Ok)) {
                return CompletableFuture.completedFuture(added);
              }
              context.effects.note(id, Explanation.DID_ADD, with);
              CompletableFuture<Outcome> removed = new CompletableFuture<>();
              context.run(
                  () ->
                      remove(id, node).whenComplete((outcome, error) -> removed.complete(outcome)));
              return removed;
            });
  }
}
