package io.lifeboat.cluster.nemesis.worker;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.worker.WorkerProcess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A fault of one worker. Such a fault has no nodes as targets. */
record WorkerInjection(WorkerProcess worker, FaultKind kind, Consumer<CommandId> undo)
    implements Injection {
  /** Lists the fault, and causes its effect. */
  CompletableFuture<Outcome> begin(FaultContext context, Runnable effect, Explanation evidence) {
    context.register(List.of(), this);
    effect.run();
    context.markRunning();
    context.markVerified(evidence.of(worker.name()));
    return CompletableFuture.completedFuture(new Outcome.Ok(evidence.of(worker.name())));
  }

  @Override
  public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    undo.accept(cause);
    return CompletableFuture.completedFuture(null);
  }

  /** The ids of this worker's active faults of one kind. */
  static List<String> faultsOf(WorkerProcess worker, FaultKind kind, FaultLifecycle faults) {
    return faults.injections(WorkerInjection.class).entrySet().stream()
        .filter(each -> each.getValue().worker.equals(worker) && each.getValue().kind == kind)
        .map(Map.Entry::getKey)
        .toList();
  }
}
