package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.training.drill.StepExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Runs a demonstration's actions in order, each after the previous one has finished. Roles are
 * resolved when an action runs.
 */
final class DemoActions {
  private static final long REPEAT_MICROS = 1_000_000;

  private final long seed;
  private final Queue<Step> due = new ArrayDeque<>();
  private final List<PendingCommand> given = new ArrayList<>();
  private StepExecutor.ResolvedRoles memory = new StepExecutor.ResolvedRoles(List.of());
  private int part;

  DemoActions(long seed) {
    this.seed = seed;
  }

  /**
   * A command that has not finished yet.
   *
   * @param isRepeated whether it is given until it succeeds
   */
  private record PendingCommand(Command command, long givenMicros, boolean isRepeated) {
    Optional<Outcome> outcome(ConsoleState state) {
      return state.commands().stream()
          .filter(each -> each.command().equals(command) && each.requestedAtMicros() >= givenMicros)
          .flatMap(each -> Stream.ofNullable(each.outcome()))
          .findFirst();
    }

    boolean hasEnded(ConsoleState state) {
      return outcome(state).filter(it -> !isRepeated || it instanceof Outcome.Ok).isPresent();
    }
  }

  /** Appends a part's steps to the queue. */
  void enqueue(int number, List<Step> steps) {
    part = number;
    memory = new StepExecutor.ResolvedRoles(List.of());
    due.addAll(steps);
  }

  /** Whether all commands have finished. */
  boolean isDone() {
    return due.isEmpty() && given.isEmpty();
  }

  /** Drops the remaining actions and stops waiting after a timeout. */
  void abort() {
    due.clear();
    given.clear();
  }

  /** The commands to submit now; empty while one is running. */
  List<Command> next(ConsoleState state, long passedMs) {
    given.removeIf(each -> each.hasEnded(state));
    List<Command> now = new ArrayList<>();
    given.replaceAll(
        each -> {
          if (each.outcome(state).isEmpty()
              || state.nowMicros() - each.givenMicros < REPEAT_MICROS) {
            return each;
          }
          now.add(each.command);
          return new PendingCommand(each.command, state.nowMicros(), true);
        });
    while (given.isEmpty() && !due.isEmpty()) {
      StepExecutor executor = createExecutor(state);
      StepAction action = due.element().action();
      if (passedMs < due.element().atMs() || !executor.isReady(action)) {
        break;
      }
      List<Command> commands = executor.commandsFor(action, memory).commands();
      if (state.areFaultsLocked()
          && commands.stream().anyMatch(NemesisCommand.Inject.class::isInstance)) {
        break;
      }
      boolean mustSucceed = due.remove().expect() == Step.Expectation.OK;
      // A command that the console refuses leaves no fact, so its end would be awaited in vain.
      commands.stream()
          .filter(each -> !isNoOp(each, state) && CommandService.isPossible(each, state))
          .forEach(now::add);
      for (Command command : now) {
        // A busy machine may refuse a write on which the later parts depend.
        boolean isRepeated = mustSucceed && command instanceof ClientWrite;
        given.add(new PendingCommand(command, state.nowMicros(), isRepeated));
      }
    }
    return now;
  }

  /** A command that changes nothing would be refused. */
  private static boolean isNoOp(Command command, ConsoleState state) {
    return switch (command) {
      case NemesisCommand.HealAll _ -> state.faults().isEmpty() && state.cutLinks().isEmpty();
      case NemesisCommand.RearmFaults _ -> !state.areFaultsLocked();
      case SetWorkload c -> c.settings().equals(state.workload());
      case SetSwitch c -> state.switchesOn().contains(c.name()) == c.on();
      case SetTolerance c -> c.level() == state.degradation().tolerance();
      default -> false;
    };
  }

  /** Resolves roles from this state. */
  private StepExecutor createExecutor(ConsoleState state) {
    StepExecutor executor = new StepExecutor(seed + part);
    List<NodeId> nodes = state.nodes().stream().map(NodeView::node).toList();
    feed(
        executor,
        new Fact.ClusterStarting(
            nodes, state.electionTimeoutMs(), state.heartbeatMs(), state.flushOnCommit(), seed));
    for (NodeView node : state.nodes()) {
      switch (node.status()) {
        case RUNNING -> feed(executor, new Fact.NodeStarted(node.node(), 0, 0));
        case FROZEN -> feed(executor, new Fact.NodeFrozen(node.node()));
        case KILLED -> feed(executor, new Fact.NodeKilled(node.node()));
        case STOPPED -> feed(executor, new Fact.NodeStopped(node.node()));
        case QUARANTINED -> feed(executor, new Fact.NodeQuarantined(node.node(), Phrase.EMPTY));
        case NEW, STARTING, REMOVED -> {}
      }
    }
    NodeId leader = state.service().leader();
    if (leader != null) {
      feed(executor, new Fact.LeaderElected(leader, state.service().term()));
      feed(executor, new Fact.LeaderReady(leader, state.service().term(), 1));
    }
    return executor;
  }

  private static void feed(StepExecutor executor, Fact fact) {
    executor.accept(new FactRecord(1, 0, FactRecord.CONDUCTOR, null, fact));
  }
}
