package io.lifeboat.cluster.nemesis.worker;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.worker.WorkerProcess;
import java.util.concurrent.CompletableFuture;

/** Pauses a worker, as a long garbage collection or a suspended machine would. */
public final class FreezeWorker extends Fault<NemesisCommand.FreezeWorker> {
  public FreezeWorker() {
    super(
        describe(NemesisCommand.FreezeWorker.class, Targets.WORKER, FaultKind.WORKER_FREEZE)
            .in(Family.WORKERS)
            .harm(Harm.NONE)
            .diagnosedAs("worker-paused")
            .notDrafted()
            .huntWeight(0));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.FreezeWorker command) {
    WorkerProcess worker = context.parts.workers().find(command.worker());
    return new WorkerInjection(worker, described().kind(), worker::resume)
        .begin(context, () -> worker.freeze(context.id), Explanation.WORKER_IS_FROZEN);
  }
}
