package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.datadir.ReplacedFiles;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a replica of an engine with fixed members. A running voter still has its promises in
 * memory: it copies the state of an intact replica, writes a new file and restarts. Any other node
 * is wiped and must rejoin. Runs on the conductor's thread.
 *
 * @param whenReplaced called when the node runs with its new file
 */
record StateCopyRebuild(
    ClusterContext context, NodeProcesses processes, Consumer<NodeId> whenReplaced) {

  private static final long VOTE_LIMIT_MS = 20_000;

  /** The refusal that a rebuild of this node gets now, or null. */
  @Nullable CompletableFuture<Outcome> validate(NodeHandle slot) {
    if (slot.busyWith != null) {
      return Outcomes.fail(FailReason.WRONG_STATE, slot.busyWith, slot.node);
    }
    if (slot.status == NodeStatus.FROZEN || slot.status == NodeStatus.STARTING) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.PAXOS_NOT_READY, slot.node);
    }
    Topology now = context.topology();
    if (!now.running().contains(slot.node)) {
      return validateWipe(slot, now);
    }
    return now.sourcesFor(slot.node).isEmpty()
        ? Outcomes.fail(FailReason.UNSAFE, Explanation.REPAIR_NEEDS_SOURCE, slot.node)
        : null;
  }

  /** Call this only if {@link #validate} has no objection. */
  CompletableFuture<Outcome> rebuild(CommandId id, NodeHandle slot) {
    CompletableFuture<Outcome> rebuilt =
        slot.life instanceof StateCopyingNodeProcess host
                && context.topology().running().contains(slot.node)
            ? copyState(id, slot, host)
            : wipe(id, slot);
    slot.leaving = true;
    return rebuilt
        .exceptionally(Outcomes::ofError)
        .whenCompleteAsync((outcome, error) -> slot.leaving = false, context::run);
  }

  private Stream<NodeHandle> otherNodes(NodeHandle slot) {
    return context.nodeHandles().stream().filter(other -> other != slot);
  }

  private static boolean isActiveVoter(NodeHandle slot) {
    Role role = slot.report().role();
    return slot.status == NodeStatus.RUNNING && role != Role.PROMOTABLE && role != Role.INACTIVE;
  }

  // With its promises

  private CompletableFuture<Outcome> copyState(
      CommandId id, NodeHandle slot, StateCopyingNodeProcess host) {
    NodeId donor =
        Collections.max(
            context.topology().sourcesFor(slot.node),
            Comparator.comparingLong(other -> context.nodeHandle(other).report().appliedIndex()));
    return CompletableFuture.runAsync(() -> ReplacedFiles.copy(context.data, slot.node))
        .thenCompose(kept -> host.copyStateOf(donor))
        .thenRun(() -> context.effects.recordChange(id, Explanation.DID_REPLACE_FILE, slot.node))
        .thenComposeAsync(copied -> processes.restart(id, slot, 0), context::run)
        .thenComposeAsync(
            started -> awaitVote(slot, started, Explanation.STATE_COPIED.of(donor)), context::run);
  }

  // Without its promises

  private CompletableFuture<Outcome> wipe(CommandId id, NodeHandle slot) {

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
  private @Nullable CompletableFuture<Outcome> validateWipe(NodeHandle slot, Topology now) {
    int needed = Quorum.blockingSize(now.voters().size());
    if (now.running().size() < needed) {
      return Outcomes.fail(
          FailReason.UNSAFE, Explanation.PAXOS_TOO_FEW_VOTERS, needed, now.running().size());
    }
    List<NodeId> silent =
        otherNodes(slot)
            .filter(other -> !hasNoProcess(other))
            .filter(
                other -> other.status == NodeStatus.FROZEN || !now.isLinked(slot.node, other.node))
            .map(other -> other.node)
            .toList();
    return silent.isEmpty()
        ? null
        : Outcomes.fail(FailReason.UNSAFE, Explanation.PAXOS_MEMBERS_SILENT, slot.node, silent);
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
    // The node goes on by itself when the command has stopped waiting, also after a restart.
    return context
        .waitUntil(() -> isActiveVoter(slot) || slot.life == null, VOTE_LIMIT_MS)
        .thenApply(
            over ->
                isActiveVoter(slot)
                    ? new Outcome.Ok(detail)
                    : new Outcome.Info(Explanation.PAXOS_NOT_VOTING_YET.of(slot.node)));
  }
}
