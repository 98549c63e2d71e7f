package io.lifeboat.cluster.nemesis.worker;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.worker.WorkerPool;
import java.util.concurrent.CompletableFuture;

/** The operator's commands that end faults of workers. Runs on the conductor's thread. */
public record WorkerOperations(WorkerPool pool, FaultLifecycle faults) {
  public CompletableFuture<Outcome> start(CommandId id, WorkerTarget target) {
    String kill =
        WorkerInjection.faultsOf(pool.find(target), FaultKind.WORKER_KILL, faults).getFirst();
    return faults.revert(kill, id);
  }

  public CompletableFuture<Outcome> remove(CommandId id) {
    faults
        .injections(WorkerInjection.class)
        .keySet()
        .forEach(fault -> faults.markCompleted(fault, Explanation.WORKERS_REMOVED.of(), id));
    pool.remove(id);
    return Outcomes.ok();
  }
}
