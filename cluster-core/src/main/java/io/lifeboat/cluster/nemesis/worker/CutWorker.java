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

/** Drops a worker's requests to the cluster. */
public final class CutWorker extends Fault<NemesisCommand.CutWorker> {
  public CutWorker() {
    super(
        describe(NemesisCommand.CutWorker.class, Targets.WORKER, FaultKind.WORKER_CUT)
            .in(Family.WORKERS)
            .harm(Harm.NONE)
            .notDrafted()
            .huntWeight(0));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.CutWorker command) {
    WorkerProcess worker = context.parts.workers().find(command.worker());
    return new WorkerInjection(worker, described().kind(), cause -> worker.setCutOff(false, cause))
        .begin(context, () -> worker.setCutOff(true, context.id), Explanation.WORKER_IS_CUT_OFF);
  }
}
