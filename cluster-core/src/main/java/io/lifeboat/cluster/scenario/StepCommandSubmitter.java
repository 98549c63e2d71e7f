package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Turns the steps of a run into commands, and counts those without an outcome. */
final class StepCommandSubmitter {

  private final AuditedCluster cluster;
  private final RunState state;
  private final List<StepRun> steps;
  private final StepScheduler scheduler;
  private final AtomicInteger unanswered = new AtomicInteger();
  private WorkloadSettings workload;

  StepCommandSubmitter(
      AuditedCluster cluster,
      RunState state,
      List<StepRun> steps,
      WorkloadSettings workload,
      StepScheduler scheduler) {
    this.cluster = cluster;
    this.state = state;
    this.steps = steps;
    this.workload = workload;
    this.scheduler = scheduler;
  }

  boolean areAllAnswered() {
    return unanswered.get() == 0;
  }

  /** The load that the scenario or its latest step has set. */
  WorkloadSettings workload() {
    return workload;
  }

  /** Submits the commands of a step whose time has come. */
  void perform(StepAction action, StepRun run) {
    if (action instanceof StepAction.Revert(int step)) {
      revert(run, steps.get(step - 1));
      return;
    }
    StepOrder order = StepOrder.of(action, this::find);
    Target unresolved = order.nobody();
    if (unresolved != null) {
      String reason = "no node was found for \"" + unresolved + "\"";
      if (unresolved.mayBeEmpty()) {
        run.markNoOp(reason);
      } else {
        run.markNoTarget(reason);
      }
    } else if (action instanceof StepAction.Restart restart) {
      run.recordTargets(order.from(), 2 * order.from().size());
      order.from().forEach(node -> restart(run, node, restart.pauseMs()));
    } else {
      run.recordTargets(resolveTargets(action, order), order.commands().size());
      if (order.commands().getFirst() instanceof OperatorCommand.RemoveNode) {
        submitSequentially(run, order.commands());
      } else {
        order.commands().forEach(command -> submit(run, command));
      }
    }
  }

  /**
   * Submits commands one after the other, because only one membership change is possible at a time.
   */
  private void submitSequentially(StepRun run, List<Command> commands) {
    if (!commands.isEmpty()) {
      run.addCommand(
          submitTracked(
              commands.getFirst(),
              outcome -> {
                run.addOutcome(outcome);
                scheduler.schedule(
                    state.environment.nanoTime(),
                    () -> submitSequentially(run, commands.subList(1, commands.size())));
              }));
    }
  }

  private List<NodeId> find(Target target, Set<NodeId> gone) {
    return state.resolve(targets -> targets.resolve(target, gone));
  }

  /** Resolves the sides of a step one after the other. The two sides of links may share nodes. */
  private static List<NodeId> resolveTargets(StepAction action, StepOrder order) {
    Stream<NodeId> all = Stream.concat(order.from().stream(), order.to().stream());
    return action instanceof StepAction.OnLinks ? all.distinct().sorted().toList() : all.toList();
  }

  private void restart(StepRun run, NodeId node, long pauseMs) {
    submitTracked(
        new OperatorCommand.StopNode(node),
        stopped -> {
          run.addOutcome(stopped);
          long at = state.environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
          scheduler.schedule(at, () -> submit(run, new OperatorCommand.StartNode(node)));
        });
  }

  private void revert(StepRun run, StepRun earlier) {
    List<String> faults = state.faultsOf(earlier.commands());
    if (faults.isEmpty()) {
      run.markNoOp("no fault of step " + earlier.number() + " is active");
      return;
    }
    run.recordTargets(List.of(), faults.size());
    faults.forEach(fault -> submit(run, new NemesisCommand.RevertFault(fault)));
  }

  private void submit(StepRun run, Command command) {
    if (command instanceof OperatorCommand.SetWorkload set) {
      workload = set.settings();
    }
    run.addCommand(submitTracked(command, run::addOutcome));
  }

  CommandId submitTracked(Command command, Consumer<Outcome> then) {
    unanswered.incrementAndGet();
    Submission submission = cluster.submit(command);
    state.onSubmitted(submission.id(), command);
    submission
        .outcome()
        .whenComplete((outcome, error) -> {
          then.accept(error == null ? outcome : new Outcome.Info(Phrase.of(error)));
          unanswered.decrementAndGet();
          state.signal();
        });
    return submission.id();
  }
}
