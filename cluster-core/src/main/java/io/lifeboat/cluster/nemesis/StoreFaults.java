package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Damages or fills the store of an external engine. Runs on the conductor's thread. */
public record StoreFaults(
    ClusterContext context, FaultLifecycle faults, ProcessFaults kills, ExternalCluster cluster) {
  public CompletableFuture<Outcome> corrupt(CommandId id, NodeHandle node) {
    if (node.isBusy()) {
      return Outcomes.unavailable(node);
    }
    ActiveFault fault = faults.begin(FaultKind.FILES, node.node(), id, 0, Injection.IRREVERSIBLE);
    return cluster
        .corruptStore(node.node())
        .handleAsync(
            (change, error) -> StateFaults.complete(faults, id, node, fault, change, error),
            context::run);
  }

  public CompletableFuture<Outcome> tear(CommandId id, NodeHandle node) {
    if (node.isBusy() || node.isStarting()) {
      return Outcomes.unavailable(node);
    }
    ActiveFault fault = faults.begin(FaultKind.FILES, node.node(), id, 0, Injection.IRREVERSIBLE);
    if (node.process() != null) {
      kills.endProcess(id, node);
    }
    CompletableFuture<Outcome> torn =
        node.filesFree()
            .handleAsync(
                (_, _) -> damage(fault, node.node(), cluster::tearStore, Explanation.STORE_TORN),
                context::run);
    node.holdFilesUntil(torn.thenRun(() -> {}));
    return torn;
  }

  public CompletableFuture<Outcome> deleteLog(CommandId id, NodeId node) {
    ActiveFault fault = faults.begin(FaultKind.FILES, node, id, 0, Injection.IRREVERSIBLE);
    return CompletableFuture.completedFuture(
        damage(fault, node, cluster::deleteLog, Explanation.WAL_DELETED));
  }

  private interface FileChange {
    void apply(NodeId node) throws IOException;
  }

  private Outcome damage(ActiveFault fault, NodeId node, FileChange change, Explanation done) {
    try {
      change.apply(node);
      return faults.markDone(fault, done.of(node));
    } catch (IOException e) {
      faults.markFailed(fault.id(), Outcomes.reasonOf(e), fault.cause());
      return new Outcome.Info(Outcomes.reasonOf(e));
    }
  }

  /** What was written stays until it is compacted, also when the fault is reverted. */
  public CompletableFuture<Outcome> grow(CommandId id, NemesisCommand.GrowStore command) {
    if (!faults.faultsOfKind(FaultKind.GROWTH).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.WRITER_ACTIVE);
    }
    ExternalCluster.Writer writer = cluster.startWriter(command);
    ActiveFault fault =
        faults.register(
            FaultKind.GROWTH,
            List.of(),
            id,
            command.durationMs(),
            Injection.revertedBy((_, _) -> writer.stopped().cancel(false)));
    faults.markRunning(fault);
    writer
        .started()
        .thenRunAsync(
            () -> faults.markVerified(fault.id(), Explanation.WRITER_RUNS.of(writer.prefix())),
            context::run);
    boolean isImport = command.bytesPerSecond() == 0;
    Explanation end = isImport ? Explanation.IMPORT_ENDED : Explanation.WRITER_STOPPED;
    CompletableFuture<Void> ended =
        writer
            .stopped()
            .thenRunAsync(
                () -> faults.markCompleted(fault.id(), end.of(writer.prefix()), null),
                context::run);
    return isImport ? ended.handle((_, _) -> Outcome.Ok.PLAIN) : Outcomes.ok();
  }
}
