package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.ReplacedFiles;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collections;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Rebuilds a replica of an engine with fixed members. A running voter still has its promises in
 * memory: it copies the state of an intact replica, writes a new file and restarts. Any other node
 * is wiped and must rejoin. Runs on the conductor's thread.
 *
 * @param whenReplaced called when the node runs with its new file
 * @param whenWritten called with the report of success once its file was replaced. The node then
 *     completes the rebuild by itself, whatever the outcome of the command
 */
record StateCopyRebuild(
    ClusterContext context,
    NodeProcesses processes,
    Consumer<NodeId> whenReplaced,
    Consumer<Phrase> whenWritten) {

  private static final long STALL_LIMIT_MS = 20_000;

  /** Call this only if the rebuild is not refused. */
  CompletableFuture<Outcome> rebuild(CommandId id, NodeHandle handle) {
    CompletableFuture<Outcome> rebuilt =
        handle.process() instanceof StateCopyingNodeProcess host
                && context.topology().running().contains(handle.node())
            ? copyState(id, handle, host)
            : wipe(id, handle);
    handle.setLeaving(true);
    return rebuilt
        .exceptionally(Outcomes::ofError)
        .whenCompleteAsync((outcome, error) -> handle.setLeaving(false), context::run);
  }

  private Stream<NodeHandle> otherNodes(NodeHandle handle) {
    return context.nodeHandles().stream().filter(other -> other != handle);
  }

  static boolean isActiveVoter(NodeHandle handle) {
    Role role = handle.report().role();
    return handle.isRunning() && role != Role.PROMOTABLE && role != Role.INACTIVE;
  }

  // With its promises

  private CompletableFuture<Outcome> copyState(
      CommandId id, NodeHandle handle, StateCopyingNodeProcess host) {
    NodeId donor =
        Collections.max(
            context.topology().sourcesFor(handle.node()),
            Comparator.comparingLong(other -> context.nodeHandle(other).report().appliedIndex()));
    Phrase detail = Explanation.STATE_COPIED.of(donor);
    return CompletableFuture.runAsync(
            () -> ReplacedFiles.copy(context.data, handle.node()),
            context.environment.slowWork("copy-files"))
        .thenComposeAsync(
            kept -> context.timeOutOnStall(handle, host.copyStateOf(donor), STALL_LIMIT_MS),
            context::run)
        .thenRun(() -> onFileReplaced(id, handle, detail))
        .thenComposeAsync(copied -> processes.restart(id, handle, 0), context::run)
        .thenComposeAsync(started -> awaitVote(handle, started, detail), context::run);
  }

  // Without its promises

  private CompletableFuture<Outcome> wipe(CommandId id, NodeHandle handle) {
    CompletableFuture<Outcome> ended =
        handle.process() == null
            ? handle.filesFree().handle((free, error) -> Outcome.Ok.PLAIN)
            : processes.stop(id, handle);
    return ended.thenComposeAsync(
        outcome ->
            outcome instanceof Outcome.Ok
                ? awaitEndingProcesses(handle).thenCompose(_ -> startWiped(id, handle))
                : CompletableFuture.completedFuture(outcome),
        context::run);
  }

  /** A member that was just killed still counts as a process, whose answer would never come. */
  private CompletableFuture<Void> awaitEndingProcesses(NodeHandle handle) {
    return context.waitUntil(
        () -> otherNodes(handle).allMatch(other -> other.isUpOrStarting() || hasNoProcess(other)),
        STALL_LIMIT_MS);
  }

  private static boolean hasNoProcess(NodeHandle handle) {
    return !handle.isUpOrStarting() && handle.filesFree().isDone();
  }

  private CompletableFuture<Outcome> startWiped(CommandId id, NodeHandle handle) {
    if (!hasNoProcess(handle)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FILES_IN_USE, handle.node());
    }
    handle.wipeAtStart(
        new NodeHandle.WipeRequest(
            otherNodes(handle)
                .filter(StateCopyRebuild::hasNoProcess)
                .map(NodeHandle::node)
                .toList()));
    Phrase detail = Explanation.PAXOS_REJOINED.of();
    return processes
        .startManually(id, handle)
        .whenComplete((started, error) -> {
          // This also withdraws the order if the start has failed before the wipe.
          if (handle.takeWipe() == null) {
            onFileReplaced(id, handle, detail);
          }
        })
        .thenComposeAsync(started -> awaitVote(handle, started, detail), context::run);
  }

  // Until it votes

  private void onFileReplaced(CommandId id, NodeHandle handle, Phrase detail) {
    context.effects.recordChange(id, Explanation.DID_REPLACE_FILE, handle.node());
    whenWritten.accept(detail);
  }

  private CompletableFuture<Outcome> awaitVote(NodeHandle handle, Outcome started, Phrase detail) {
    if (!(started instanceof Outcome.Ok)) {
      return CompletableFuture.completedFuture(started);
    }
    whenReplaced.accept(handle.node());
    // The node goes on by itself when the command has stopped waiting, also after a restart.
    return context
        .waitWhileCatchingUp(
            handle, () -> isActiveVoter(handle) || handle.process() == null, STALL_LIMIT_MS)
        .thenApply(over ->
            isActiveVoter(handle)
                ? new Outcome.Ok(detail)
                : new Outcome.Info(Explanation.PAXOS_NOT_VOTING_YET.of(handle.node())));
  }
}
