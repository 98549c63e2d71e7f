package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.datadir.PendingRecovery;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.StableScan;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.workload.WriteLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Recovers a lost quorum from one survivor (decision 30): stops all members, sets their files
 * aside, and starts the survivor as a cluster of one. Runs on the conductor's thread, except for
 * reading and copying the logs.
 *
 * @param onStateReplaced gets the last index that is kept, before the survivor starts, whose state
 *     may be an older one
 */
public record QuorumRecovery(
    ClusterContext context,
    NodeProcesses processes,
    EngineClient client,
    WriteLedger writes,
    LongConsumer onStateReplaced) {

  private static final long SERVE_LIMIT_MS = 15_000;

  private record Prepared(
      PendingRecovery recovery, long validIndex, Map<Long, Operation.Put> uncommitted) {}

  /** Completes a recovery that a crash interrupted. Call this before any node starts. */
  public static void completeInterrupted(DataDirectory data, EngineFiles files) throws IOException {
    Optional<PendingRecovery> pending = PendingRecovery.read(data);
    if (pending.isPresent()) {
      complete(pending.get(), data, files);
    }
  }

  private static void complete(PendingRecovery recovery, DataDirectory data, EngineFiles files)
      throws IOException {
    NodeId node = recovery.survivor();
    recovery.moveOtherNodes(data);
    files.makeSoleMember(node, data.of(node), recovery.lastIndex(), recovery.term());
    recovery.markCompleted(data);
  }

  /** Checks the survivor's files before it stops any node, so that a refusal changes nothing. */
  public CompletableFuture<Outcome> recover(CommandId id, NodeHandle survivor) {
    return survivor
        .filesFree()
        .handleAsync(
            (free, closeError) -> findObstacle(survivor.node()),
            context.environment.slowWork("quorum-recovery"))
        .thenComposeAsync(
            obstacle ->
                obstacle.isPresent()
                    ? Outcomes.fail(FailReason.UNSAFE, obstacle.get())
                    : context.unlessRefused(
                        new OperatorCommand.RecoverQuorum(survivor.node()),
                        () -> stopAndRecover(id, survivor)),
            context::run);
  }

  @SuppressWarnings("ReferenceEquality") // A wipe replaces the future.
  private CompletableFuture<Outcome> stopAndRecover(CommandId id, NodeHandle survivor) {
    List<NodeHandle> members = context.members().stream().map(context::nodeHandle).toList();
    CompletableFuture<Void> decided = new CompletableFuture<>();
    processes.holdStartsUntil(decided);
    List<NodeHandle> running = members.stream().filter(member -> member.process() != null).toList();
    members.forEach(member -> stop(id, member));
    client.abandonSessions();
    CompletableFuture<Void> scannedFiles = survivor.filesFree();
    return Futures.allOf(members.stream().map(NodeHandle::filesFree))
        .handleAsync(
            (free, closeError) -> prepare(survivor.node()),
            context.environment.slowWork("quorum-recovery"))
        .handleAsync(
            (prepared, error) -> {
              members.forEach(NodeHandle::endOperation);
              decided.complete(null);
              try {
                if (error != null) {
                  return giveUp(id, running, error);
                }
                if (survivor.filesFree() != scannedFiles) { // its disk was wiped meanwhile
                  throw new ExplainedIOException(Explanation.SURVIVOR_EMPTY.of(survivor.node()));
                }
                prepared.recovery.commit(context.data);
              } catch (IOException e) {
                return giveUp(id, running, e);
              }
              return continueAlone(id, survivor, prepared);
            },
            context::run)
        .thenCompose(outcome -> outcome);
  }

  /** Ends the process even if it is frozen or cut off, so that it can never act again. */
  private void stop(CommandId id, NodeHandle member) {
    if (member.process() != null) {
      endFaults(id, member.node());
      processes.terminate(member, NodeStatus.KILLED);
      context.publish(new Fact.NodeKilled(member.node(), null), id);
      context.effects.recordChange(id, Explanation.DID_STOP, member.node());
    }
    member.beginOperation(Explanation.RECOVERING_QUORUM);
  }

  private void endFaults(CommandId id, NodeId node) {
    processes.endProcessFaults(node, Explanation.RECOVERING_QUORUM.of(node), id);
  }

  /** The survivor may still be writing, so a finding counts only if a second scan repeats it. */
  private Optional<Phrase> findObstacle(NodeId survivor) {
    try {
      ScanResult scan = scan(survivor);
      Optional<Phrase> obstacle = obstacleIn(scan, survivor);
      return obstacle.isEmpty() || scan(survivor).findings().equals(scan.findings())
          ? obstacle
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(Outcomes.reasonOf(e));
    }
  }

  private ScanResult scan(NodeId survivor) throws IOException {
    Path directory = context.data.of(survivor);
    EngineFiles files = context.engine.files();
    return StableScan.of(
        directory,
        () -> files.scanStopped(survivor, directory, ScanOptions.forStoppedNode(), false));
  }

  private static Optional<Phrase> obstacleIn(ScanResult scan, NodeId survivor) {
    if (scan.verdict() == ScanVerdict.DAMAGED) {
      return Optional.of(Explanation.SURVIVOR_DAMAGED.of(survivor));
    }
    return scan.readableIndex() == 0 && scan.snapshotIndex() == 0
        ? Optional.of(Explanation.SURVIVOR_EMPTY.of(survivor))
        : Optional.empty();
  }

  /** Scans the files again now that they rest, because they are about to become the only copy. */
  private Prepared prepare(NodeId survivor) {
    try {
      ScanResult scan = scan(survivor);
      Optional<Phrase> obstacle = obstacleIn(scan, survivor);
      if (obstacle.isPresent()) {
        throw new ExplainedIOException(obstacle.get());
      }
      Fact.LogShape log =
          context.engine.files().survivingLog(survivor, context.data.of(survivor), scan);
      long term = context.highestLeaderTerm();
      long valid =
          context.committedLog().validIndex(log.runs(), log.snapshotIndex(), log.lastIndex());
      Map<Long, Operation.Put> uncommitted =
          context.engine.files().puts(context.data.of(survivor), valid + 1, log.lastIndex());
      return new Prepared(
          PendingRecovery.prepare(context.data, survivor, log.lastIndex(), term),
          valid,
          uncommitted);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** No file has changed, so the old cluster continues. */
  private CompletableFuture<Outcome> giveUp(
      CommandId id, List<NodeHandle> stopped, Throwable error) {
    return Futures.allOf(stopped.stream().map(member -> processes.start(member, id)))
        .handle(
            (started, startError) -> new Outcome.Fail(FailReason.UNSAFE, Outcomes.reasonOf(error)));
  }

  private CompletableFuture<Outcome> continueAlone(
      CommandId id, NodeHandle survivor, Prepared prepared) {
    PendingRecovery recovery = prepared.recovery;
    List<NodeId> retired =
        context.members().stream().filter(node -> !node.equals(survivor.node())).toList();
    context.members().forEach(node -> endFaults(id, node));
    long valid = prepared.validIndex;
    List<String> undone = context.committedLog().restoresAfter(valid);
    long lost = writes.onQuorumRecovered(valid, undone.size(), prepared.uncommitted);
    context.publish(
        new Fact.QuorumRecovered(
            survivor.node(), recovery.lastIndex(), retired, lost, recovery.folder(), undone),
        id);
    retired.forEach(node -> processes.retire(context.nodeHandle(node), id));
    try {
      complete(recovery, context.data, context.engine.files());
    } catch (IOException e) {
      survivor.beginOperation(Explanation.RECOVERING_QUORUM);
      return CompletableFuture.completedFuture(
          new Outcome.Info(Explanation.RECOVERY_UNFINISHED.of(Outcomes.reasonOf(e))));
    }
    onStateReplaced.accept(valid);
    survivor.becomeSoleMember();
    Phrase done = Explanation.QUORUM_RECOVERED.of(survivor.node(), lost, recovery.folder());
    long limitMs = SERVE_LIMIT_MS + 2L * context.config.electionTimeoutMs();
    return processes
        .start(survivor, id)
        .thenCompose(started -> awaitService(survivor, recovery.lastIndex(), limitMs))
        .handle((serves, error) -> {
          if (error != null) {
            return Outcomes.ofStartFailure(error);
          }
          return serves
              ? new Outcome.Ok(done)
              : new Outcome.Info(Explanation.RECOVERED_NOT_SERVING.of(done));
        });
  }

  /** Whether the survivor applies a new entry and answers a read, unless the client is cut off. */
  private CompletableFuture<Boolean> awaitService(
      NodeHandle survivor, long lastIndex, long limitMs) {
    BooleanSupplier applies =
        () -> survivor.process() != null && survivor.report().appliedIndex() > lastIndex;
    return context
        .waitUntil(() -> survivor.process() == null || applies.getAsBoolean(), limitMs)
        .thenCompose(over ->
            applies.getAsBoolean()
                ? answersRead(survivor)
                : CompletableFuture.completedFuture(false));
  }

  private CompletableFuture<Boolean> answersRead(NodeHandle survivor) {
    return !context.topology().isLinked(NodeId.CLIENT, survivor.node())
        ? CompletableFuture.completedFuture(true)
        : client
            .submit(new Operation.Get("recovered"), SERVE_LIMIT_MS)
            .thenApply(OperationResult.Ok.class::isInstance);
  }
}
