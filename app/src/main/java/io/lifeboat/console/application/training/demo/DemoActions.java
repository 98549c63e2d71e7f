package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.training.drill.StepExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Runs a demonstration's actions in order, each after the previous one has finished. Roles are
 * resolved when an action runs.
 */
final class DemoActions {
  private final long seed;
  private final Queue<StepAction> due = new ArrayDeque<>();
  private final List<PendingCommand> given = new ArrayList<>();
  private final Map<Object, Command> undoing = new LinkedHashMap<>();
  private StepExecutor.ResolvedRoles memory = new StepExecutor.ResolvedRoles(List.of());
  private int part;

  DemoActions(long seed) {
    this.seed = seed;
  }

  /** A command that has not finished yet. */
  private record PendingCommand(Command command, long givenMicros) {
    boolean hasEnded(ConsoleState state) {
      return state.commands().stream()
          .anyMatch(
              each ->
                  each.command().equals(command)
                      && each.requestedAtMicros() >= givenMicros
                      && each.outcome() != null);
    }
  }

  /** Appends a part's actions to the queue. */
  void enqueue(int number, List<StepAction> actions) {
    part = number;
    memory = new StepExecutor.ResolvedRoles(List.of());
    due.addAll(actions);
  }

  /** Whether all commands have been submitted. */
  boolean areAllSubmitted() {
    return due.isEmpty();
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
  List<Command> next(ConsoleState state) {
    given.removeIf(each -> each.hasEnded(state));
    List<Command> now = new ArrayList<>();
    while (given.isEmpty() && now.isEmpty() && !due.isEmpty()) {
      StepExecutor doer = createExecutor(state);
      if (!doer.isReady(due.element())) {
        break;
      }
      List<Command> commands = doer.commandsFor(due.element(), memory).commands();
      if (state.areFaultsLocked()
          && commands.stream().anyMatch(NemesisCommand.Inject.class::isInstance)) {
        break;
      }
      due.remove();
      // A command that the console refuses leaves no fact, so its end would be awaited in vain.
      commands.stream()
          .filter(each -> !isNoOp(each, state) && CommandService.isPossible(each, state))
          .forEach(now::add);
    }
    for (Command command : now) {
      given.add(new PendingCommand(command, state.nowMicros()));
      recordUndo(command, state);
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

  private void recordUndo(Command command, ConsoleState state) {
    switch (command) {
      case SetWorkload _ -> undoing.putIfAbsent("load", new SetWorkload(state.workload()));
      case SetSwitch c -> undoing.putIfAbsent(c.name(), new SetSwitch(c.name(), !c.on()));
      case SetTolerance _ -> {
        ToleranceLevel was = state.degradation().tolerance();
        if (was != null) {
          undoing.putIfAbsent("tolerance", new SetTolerance(was));
        }
      }
      default -> {
        // The parts revert their own faults.
      }
    }
  }

  /**
   * The commands that restore load, switches and tolerance. While a command is running the state
   * may be stale, so all are returned.
   */
  List<Command> undoCommands(ConsoleState state) {
    List<Command> all =
        new ArrayList<>(
            undoing.values().stream()
                .filter(each -> !given.isEmpty() || !isNoOp(each, state))
                .toList());
    undoing.clear();
    return List.copyOf(all.reversed());
  }

  /** Resolves roles from this state. */
  private StepExecutor createExecutor(ConsoleState state) {
    StepExecutor doer = new StepExecutor(seed + part);
    List<NodeId> nodes = state.nodes().stream().map(NodeView::node).toList();
    feed(
        doer,
        new Fact.ClusterStarting(
            nodes, state.electionTimeoutMs(), state.heartbeatMs(), state.flushOnCommit(), seed));
    for (NodeView node : state.nodes()) {
      switch (node.status()) {
        case RUNNING -> feed(doer, new Fact.NodeStarted(node.node(), 0, 0));
        case FROZEN -> feed(doer, new Fact.NodeFrozen(node.node()));
        case KILLED -> feed(doer, new Fact.NodeKilled(node.node()));
        case STOPPED -> feed(doer, new Fact.NodeStopped(node.node()));
        case QUARANTINED -> feed(doer, new Fact.NodeQuarantined(node.node(), Phrase.EMPTY));
        case NEW, STARTING, REMOVED -> {}
      }
    }
    NodeId leader = state.service().leader();
    if (leader != null) {
      feed(doer, new Fact.LeaderElected(leader, state.service().term()));
      feed(doer, new Fact.LeaderReady(leader, state.service().term(), 1));
    }
    return doer;
  }

  private static void feed(StepExecutor doer, Fact fact) {
    doer.accept(new FactRecord(1, 0, FactRecord.CONDUCTOR, null, fact));
  }
}
