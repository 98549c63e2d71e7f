package io.lifeboat.cluster.refusal.rules;

import static io.lifeboat.cluster.command.FailReason.BAD_ARGUMENT;
import static io.lifeboat.cluster.command.FailReason.NOTHING_TO_DO;
import static io.lifeboat.cluster.command.FailReason.WRONG_STATE;
import static io.lifeboat.cluster.refusal.rules.NodeRules.refuseIf;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkerTarget;
import java.util.List;
import java.util.Optional;

/** The rules for commands on the workers. */
public record WorkerRules(WorkersState workers) {
  /** Empty for a command that is possible, or that is not about the workers. */
  public Optional<Outcome.Fail> refusal(Command command) {
    return switch (command) {
      case OperatorCommand.StartWorkers c ->
          refuseIf(workers.isOwnProgram(), WRONG_STATE, Explanation.LEDGER_HAS_PROGRAM)
              .or(() -> refuseIf(!workers.isEmpty(), NOTHING_TO_DO, Explanation.WORKERS_RUN))
              .or(() -> requireOrder(c.times()));
      case OperatorCommand.SetLease c ->
          requireWorkers()
              .or(() -> requireOrder(c.times()))
              .or(() ->
                  refuseIf(
                      c.times().equals(workers.times()),
                      NOTHING_TO_DO,
                      Explanation.LEASE_UNCHANGED));
      case OperatorCommand.ConfirmProgram _ ->
          refuseIf(
              !workers.isOwnProgram() || workers.working().isEmpty(),
              WRONG_STATE,
              Explanation.NO_REPORTS);
      case OperatorCommand.RemoveWorkers _ ->
          refuseIf(workers.isEmpty(), NOTHING_TO_DO, Explanation.NO_WORKERS);
      case OperatorCommand.RaiseToken _ ->
          requireWorkers()
              .or(() ->
                  refuseIf(
                      !workers.areTokensSetBack(), NOTHING_TO_DO, Explanation.TOKENS_ARE_IN_ORDER));
      case OperatorCommand.StartWorker c -> require(c.worker(), Worker.Status.KILLED);
      case NemesisCommand.FreezeWorker c -> require(c.worker(), Worker.Status.RUNNING);
      case NemesisCommand.KillWorker c ->
          require(c.worker(), Worker.Status.RUNNING, Worker.Status.FROZEN);
      case NemesisCommand.CutWorker c ->
          require(c.worker(), Worker.Status.values())
              .or(() ->
                  workers
                      .find(c.worker())
                      .flatMap(worker ->
                          refuseIf(
                              worker.cutOff(),
                              NOTHING_TO_DO,
                              Explanation.WORKER_IS_CUT_OFF,
                              worker.name())));
      default -> Optional.empty();
    };
  }

  private Optional<Outcome.Fail> requireWorkers() {
    return refuseIf(workers.times() == null, WRONG_STATE, Explanation.NO_WORKERS);
  }

  /** Kubernetes' client refuses the same. */
  public static Optional<Outcome.Fail> requireOrder(LeaseTimes times) {
    return refuseIf(
            times.leaseMs() <= times.renewDeadlineMs(), BAD_ARGUMENT, Explanation.LEASE_TOO_SHORT)
        .or(() ->
            refuseIf(
                times.renewDeadlineMs() <= times.retryMs(),
                BAD_ARGUMENT,
                Explanation.DEADLINE_TOO_SHORT));
  }

  private Optional<Outcome.Fail> require(WorkerTarget target, Worker.Status... allowed) {
    Worker worker = workers.find(target).orElse(null);
    if (workers.times() == null || worker == null) {
      Explanation missing =
          target == WorkerTarget.ACTIVE
              ? Explanation.NO_ACTIVE_WORKER
              : Explanation.NO_STANDBY_WORKER;
      return requireWorkers().or(() -> refuseIf(true, WRONG_STATE, missing));
    }
    Explanation reason =
        switch (worker.status()) {
          case RUNNING -> Explanation.WORKER_RUNS;
          case FROZEN -> Explanation.WORKER_IS_FROZEN;
          case KILLED -> Explanation.WORKER_IS_KILLED;
        };
    return refuseIf(
        !List.of(allowed).contains(worker.status()), WRONG_STATE, reason, worker.name());
  }
}
