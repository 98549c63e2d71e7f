package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepRunner;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.Availability;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.play.StepExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a demonstration's actions in order, each after the previous one has finished. Roles are
 * resolved when an action runs.
 */
final class DemoActions implements StepRunner.Script {
  private static final long REPEAT_MICROS = 1_000_000;

  /** A step that waits or is repeated for this long says why. */
  private static final long PATIENCE_MS = 3_000;

  private final long seed;

  private final List<PendingCommand> pending = new ArrayList<>();
  private StepExecutor.ResolvedRoles roles = new StepExecutor.ResolvedRoles(List.of());
  private List<Step> steps = List.of();
  private StepRunner runner = new StepRunner(0, this);
  private int part;
  private @Nullable HealingProcedure healing;
  private @Nullable Text failure;
  private @Nullable Text obstacle;

  // The state that the current call of next has received, and the commands that it will return
  private ConsoleState state = ConsoleState.BLANK;
  private final List<Command> due = new ArrayList<>();

  DemoActions(long seed) {
    this.seed = seed;
  }

  /**
   * A command that has not finished yet.
   *
   * @param earlier the commands of that moment that came before it, since a paused clock stands
   * @param tries how often it was given
   */
  private record PendingCommand(
      Step step, Command command, long givenMicros, List<CommandId> earlier, int tries) {

    static PendingCommand given(Step step, Command command, ConsoleState state, int tries) {
      List<CommandId> earlier =
          state.commands().stream()
              .filter(each -> each.requestedAtMicros() >= state.nowMicros())
              .map(LoggedCommand::id)
              .toList();
      return new PendingCommand(step, command, state.nowMicros(), earlier, tries);
    }

    /** A busy machine may refuse a write on which the later parts depend. */
    boolean isRepeated() {
      return step.expect() == Step.Expectation.OK && command instanceof ClientWrite;
    }

    Optional<Outcome> outcome(ConsoleState state) {
      return state.commands().stream()
          .filter(this::isLoggedAs)
          .flatMap(each -> Stream.ofNullable(each.outcome()))
          .findFirst();
    }

    private boolean isLoggedAs(LoggedCommand logged) {
      return logged.command().equals(RecordedValue.of(command))
          && logged.requestedAtMicros() >= givenMicros
          && !earlier.contains(logged.id());
    }

    /** One that waits for the clock must not hold up the step that moves it. */
    boolean hasEnded(ConsoleState state) {
      return state.waitingCommands().stream().anyMatch(this::isLoggedAs)
          || outcome(state).filter(it -> !isRepeated() || it instanceof Outcome.Ok).isPresent();
    }
  }

  /** Schedules a part's steps. Those of the previous part have finished or were dropped. */
  void enqueue(int number, Demo.Part next, ConsoleState current) {
    healing =
        next.heals() ? new HealingProcedure(current, "", false, DemoActions::isPossible, 0) : null;
    part = number;
    failure = null;
    obstacle = null;
    roles = new StepExecutor.ResolvedRoles(List.of());
    steps = next.steps();
    runner = new StepRunner(steps.size(), this);
  }

  @Override
  public OptionalLong dueSince(int index, long nowNanos) {
    return StepRunner.dueAt(TimeUnit.MILLISECONDS.toNanos(steps.get(index).atMs()), nowNanos);
  }

  /** Whether all commands have finished. */
  boolean isDone() {
    return healing == null && runner.isDone() && pending.isEmpty();
  }

  /** Why a step of this part has failed or cannot go on; null if all is well. */
  @Nullable Text problem() {
    return failure == null ? obstacle : failure;
  }

  /** Drops the remaining actions and stops waiting after a timeout. */
  void abort() {
    healing = null;
    runner.abort();
    pending.clear();
  }

  /** The commands to submit now; empty while one is running. */
  List<Command> next(ConsoleState current, long passedMs) {
    state = current;
    if (healing != null) {
      return heal(healing, passedMs);
    }
    due.clear();
    pending.forEach(this::noteOutcome);
    pending.removeIf(command -> command.hasEnded(state));
    pending.replaceAll(this::repeatIfDue);
    runner.advance(TimeUnit.MILLISECONDS.toNanos(passedMs));
    return List.copyOf(due);
  }

  private List<Command> heal(HealingProcedure procedure, long passedMs) {
    List<Command> commands = procedure.nextCommands(state, TimeUnit.MILLISECONDS.toNanos(passedMs));
    if (procedure.isFinished()) {
      healing = null;
      if (!HealingProcedure.describeDeviations(state).isEmpty()) {
        failure = Text.of(CheckMsg.STEP_FAILED, CommandMsg.DO_HEAL_ALL, procedure.report(state));
      }
    }
    return commands;
  }

  private static boolean isPossible(Command command, ConsoleState state) {
    return CommandService.checkWithAllRights(command, state).isAllowed();
  }

  private PendingCommand repeatIfDue(PendingCommand last) {
    if (last.outcome(state).isEmpty() || state.nowMicros() - last.givenMicros < REPEAT_MICROS) {
      return last;
    }
    due.add(last.command);
    return PendingCommand.given(last.step, last.command, state, last.tries + 1);
  }

  private void noteOutcome(PendingCommand given) {
    Outcome outcome = given.outcome(state).orElse(null);
    if (outcome instanceof Outcome.Fail fail && !given.isRepeated()) {
      fail(given.step, fail.reason(), Phrases.toText(fail.explanation()));
    } else if (outcome instanceof Outcome.Fail fail
        && given.tries * REPEAT_MICROS >= PATIENCE_MS * 1_000) {
      obstacle =
          Text.of(CheckMsg.STEP_WAITS, StepText.of(given.step), Phrases.toText(fail.explanation()));
    } else if (outcome instanceof Outcome.Info missed && given.command instanceof ClockCommand) {
      fail(given.step, FailReason.WRONG_STATE, Phrases.toText(missed.explanation()));
    } else if (outcome instanceof Outcome.Ok) {
      obstacle = null;
    }
  }

  private void fail(Step step, FailReason reason, Object why) {
    if (failure == null
        && step.expect() == Step.Expectation.OK
        && reason != FailReason.NOTHING_TO_DO) {
      failure = Text.of(CheckMsg.STEP_FAILED, StepText.of(step), why);
    }
  }

  @Override
  public boolean isReady(int index, long waitedMs) {
    Step step = steps.get(index);
    if (!pending.isEmpty()) {
      return false;
    }
    CheckMsg lack = null;
    if (!createExecutor().isReady(step.action())) {
      lack = CheckMsg.STEP_NO_LEADER;
    } else if (state.areFaultsLocked()
        && commandsFor(step.action()).stream().anyMatch(NemesisCommand.Inject.class::isInstance)) {
      lack = CheckMsg.STEP_LOCKED;
    }
    obstacle =
        lack == null || waitedMs < PATIENCE_MS
            ? null
            : Text.of(CheckMsg.STEP_WAITS, StepText.of(step), lack);
    return lack == null;
  }

  private List<Command> commandsFor(StepAction action) {
    return createExecutor().commandsFor(action, roles).commands();
  }

  @Override
  public void perform(int index) {
    Step step = steps.get(index);
    List<Command> commands = commandsFor(step.action());
    if (commands.isEmpty()
        && !step.action().targets().stream().allMatch(StepExecutor::selectsByState)) {
      fail(step, FailReason.WRONG_STATE, CheckMsg.STEP_NO_NODE);
    }
    commands.stream().filter(each -> !isNoOp(each, state)).forEach(each -> give(step, each));
  }

  /** A command that the console refuses leaves no fact, so its end would be awaited in vain. */
  private void give(Step step, Command command) {
    Availability.Refusal refusal = CommandService.checkWithAllRights(command, state).refusal();
    if (refusal == null) {
      due.add(command);
      pending.add(PendingCommand.given(step, command, state, 1));
    } else {
      fail(step, refusal.reason(), refusal.text());
    }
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

  /** Resolves roles from the state. */
  private StepExecutor createExecutor() {
    StepExecutor executor = new StepExecutor(seed + part);
    List<NodeId> nodes = state.nodes().stream().map(ObservedNode::node).toList();
    feed(
        executor,
        new Fact.ClusterStarting(
            nodes,
            state.electionTimeoutMs(),
            state.heartbeatMs(),
            state.flushOnCommit(),
            seed,
            EngineKind.ATOMIX,
            false,
            state.system()));
    for (ObservedNode node : state.nodes()) {
      switch (node.status()) {
        case RUNNING -> feed(executor, new Fact.NodeStarted(node.node(), 0, 0));
        case FROZEN -> feed(executor, new Fact.NodeFrozen(node.node()));
        case KILLED -> feed(executor, new Fact.NodeKilled(node.node(), null));
        case STOPPED -> feed(executor, new Fact.NodeStopped(node.node()));
        case QUARANTINED -> feed(executor, new Fact.NodeQuarantined(node.node(), Phrase.EMPTY));
        case NEW, STARTING, REMOVED -> {}
      }
      if (node.role() == Role.CANDIDATE) {
        feed(executor, new Fact.RoleChanged(node.node(), Role.CANDIDATE, node.term()));
      }
    }
    for (InjectedFault fault : state.faults()) {
      feed(
          executor,
          new Fact.FaultChanged(
              fault.id(), fault.kind(), fault.targets(), fault.phase(), null, Phrase.EMPTY));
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
