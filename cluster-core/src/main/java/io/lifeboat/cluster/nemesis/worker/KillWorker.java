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
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.worker.WorkerProcess;
import java.util.concurrent.CompletableFuture;

/** Ends a worker at once. Starting it reverts that. */
public final class KillWorker extends Fault<NemesisCommand.KillWorker> {
  public KillWorker() {
    super(
        describe(NemesisCommand.KillWorker.class, Targets.WORKER, FaultKind.WORKER_KILL)
            .in(Family.WORKERS)
            .harm(Harm.NONE)
            .notDrafted()
            .huntWeight(0));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.KillWorker command) {
    WorkerProcess worker = context.parts.workers().find(command.worker());
    Phrase killed = Explanation.WORKER_IS_KILLED.of(worker.name());
    WorkerInjection.faultsOf(worker, FaultKind.WORKER_FREEZE, context.faults)
        .forEach(freeze -> context.faults.markCompleted(freeze, killed, context.id));
    return new WorkerInjection(worker, described().kind(), worker::start)
        .begin(context, () -> worker.kill(context.id), Explanation.WORKER_IS_KILLED);
  }
}
