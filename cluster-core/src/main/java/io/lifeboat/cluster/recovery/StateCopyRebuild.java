package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Rebuilds a replica of an engine with fixed members. A running voter still has its promises in
 * memory: it copies the state of an intact replica, writes a new file and restarts. Any other node
 * is wiped and must rejoin. Runs on the conductor's thread.
 *
 * @param whenReplaced called when the node runs with its new file
 */
record StateCopyRebuild(
    ClusterContext context,
    NodeProcesses processes,
    Predicate<NodeId> isDamaged,
    Consumer<NodeId> whenReplaced) {
  private static final long LOOK_MS = 50;
  private static final int LOOKS = 400;

  CompletableFuture<Outcome> rebuild(CommandId id, NodeHandle slot) {
    if (slot.busyWith != null) {
      return Outcomes.fail(FailReason.WRONG_STATE, slot.busyWith, slot.node);
    }
    if (slot.status == NodeStatus.FROZEN || slot.status == NodeStatus.STARTING) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.PAXOS_NOT_READY, slot.node);
    }
    CompletableFuture<Outcome> rebuilt =
        slot.life instanceof StateCopyingNodeProcess host && slot.report().role() != Role.PROMOTABLE
            ? copyState(id, slot, host)
            : wipe(id, slot);
    return rebuilt.exceptionally(Outcomes::ofError);
  }

  private Stream<NodeHandle> otherNodes(NodeHandle slot) {
    return context.nodeHandles().stream().filter(other -> other != slot);
  }

  private static boolean isActiveVoter(NodeHandle slot) {
    Role role = slot.report().role();
    return slot.status == NodeStatus.RUNNING && role != Role.PROMOTABLE && role != Role.INACTIVE;
  }

  private boolean areLinked(NodeHandle one, NodeHandle other) {
    return !context.network.matrix().isCut(one.node, other.node)
        && !context.network.matrix().isCut(other.node, one.node);
  }

  // With its promises

  private CompletableFuture<Outcome> copyState(
      CommandId id, NodeHandle slot, StateCopyingNodeProcess host) {
    Optional<NodeId> donor =
        otherNodes(slot)
            .filter(other -> isActiveVoter(other) && !isDamaged.test(other.node))
            .max(
                Comparator.comparing((NodeHandle other) -> areLinked(slot, other))
                    .thenComparingLong(other -> other.report().appliedIndex()))
            .map(other -> other.node);
    if (donor.isEmpty()) {
      return Outcomes.fail(FailReason.UNSAFE, Explanation.NO_REPLICA_TO_COPY);
    }
    return host.copyStateOf(donor.get())
        .thenRun(() -> context.effects.recordChange(id, Explanation.DID_REPLACE_FILE, slot.node))
        .thenComposeAsync(copied -> processes.restart(id, slot, 0), context::run)
        .thenComposeAsync(
            started -> awaitVote(slot, started, Explanation.STATE_COPIED.of(donor.get())),
            context::run);
  }

  // Without its promises

  private CompletableFuture<Outcome> wipe(CommandId id, NodeHandle slot) {
    Optional<Outcome> refusal = refusal(slot);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(refusal.get());
    }
    CompletableFuture<Outcome> ended =
        slot.life == null
            ? slot.filesFree.handle((free, error) -> Outcome.Ok.PLAIN)
            : processes.stop(id, slot);
    return ended.thenComposeAsync(
        outcome ->
            outcome instanceof Outcome.Ok
                ? startWiped(id, slot)
                : CompletableFuture.completedFuture(outcome),
        context::run);
  }

  /** The files are deleted only if the node can rejoin as things stand. */
  private Optional<Outcome> refusal(NodeHandle slot) {
    int needed = Quorum.blockingSize(context.members().size());
    long voters = otherNodes(slot).filter(StateCopyRebuild::isActiveVoter).count();
    if (voters < needed) {
      return Optional.of(
          new Outcome.Fail(FailReason.UNSAFE, Explanation.PAXOS_TOO_FEW_VOTERS.of(needed, voters)));
    }
    List<NodeId> silent =
        otherNodes(slot)
            .filter(other -> !hasNoProcess(other))
            .filter(other -> other.status == NodeStatus.FROZEN || !areLinked(slot, other))
            .map(other -> other.node)
            .toList();
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Outcome.Fail(
                FailReason.UNSAFE, Explanation.PAXOS_MEMBERS_SILENT.of(slot.node, silent)));
  }

  private static boolean hasNoProcess(NodeHandle slot) {
    return slot.life == null && slot.status != NodeStatus.STARTING && slot.filesFree.isDone();
  }

  private CompletableFuture<Outcome> startWiped(CommandId id, NodeHandle slot) {
    if (!hasNoProcess(slot)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FILES_IN_USE, slot.node);
    }
    slot.wipeAtStart(
        new NodeHandle.WipeRequest(
            otherNodes(slot)
                .filter(StateCopyRebuild::hasNoProcess)
                .map(other -> other.node)
                .toList()));
    return processes
        .startManually(id, slot)
        .whenComplete(
            (started, error) -> {
              // This also withdraws the order if the start has failed before the wipe.
              if (slot.takeWipe() == null) {
                context.effects.recordChange(id, Explanation.DID_REPLACE_FILE, slot.node);
              }
            })
        .thenComposeAsync(
            started -> awaitVote(slot, started, Explanation.PAXOS_REJOINED.of()), context::run);
  }

  // Until it votes

  private CompletableFuture<Outcome> awaitVote(NodeHandle slot, Outcome started, Phrase detail) {
    if (!(started instanceof Outcome.Ok)) {
      return CompletableFuture.completedFuture(started);
    }
    whenReplaced.accept(slot.node);
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    pollUntilVoting(slot, LOOKS, detail, result);
    return result;
  }

  /** The node goes on by itself when the command has stopped waiting, also after a restart. */
  private void pollUntilVoting(
      NodeHandle slot, int looksLeft, Phrase detail, CompletableFuture<Outcome> result) {
    if (isActiveVoter(slot)) {
      result.complete(new Outcome.Ok(detail));
    } else if (looksLeft == 0 || slot.life == null) {
      result.complete(new Outcome.Info(Explanation.PAXOS_NOT_VOTING_YET.of(slot.node)));
    } else {
      context.schedule(LOOK_MS, () -> pollUntilVoting(slot, looksLeft - 1, detail, result));
    }
  }
}
