package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.healing.Deviation.Kind;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Returns the cluster to normal, one kind of difference after another. It uses the same commands as
 * an operator, and continues when facts show that they worked. Recordings and drills contain
 * ordinary commands.
 */
public final class HealingProcedure {
  /** How long to wait without progress before giving up on a step. */
  static final long PATIENCE_NANOS = 20_000_000_000L;

  private final String reason;
  private final boolean keepsLock;
  private final BiPredicate<Command, ConsoleState> possible;
  private final long startedMicros;
  private final int faults;
  private final boolean wasNormal;
  private final List<Deviation> given = new ArrayList<>();
  private final List<Deviation> abandoned = new ArrayList<>();
  private final Set<Command> attempted = new HashSet<>();
  private List<Deviation> before = List.of();
  private long changedNanos;
  private long unlockedMicros = Long.MAX_VALUE;
  private long finishedMicros = Long.MAX_VALUE;

  /**
   * Plans the first step for this state.
   *
   * @param reason for the command log; may be empty
   * @param keepsLock whether it leaves the faults locked
   * @param possible whether a command is possible in a state
   */
  public HealingProcedure(
      ConsoleState state,
      String reason,
      boolean keepsLock,
      BiPredicate<Command, ConsoleState> possible,
      long nowNanos) {
    this.reason = reason;
    this.keepsLock = keepsLock;
    this.possible = possible;
    this.startedMicros = state.nowMicros();
    this.faults = state.faults().size();
    this.changedNanos = nowNanos;
    this.wasNormal = isNormal(state);
  }

  /** The commands to submit now, usually none. */
  public List<Command> nextCommands(ConsoleState state, long nowNanos) {
    if (isFinished()) {
      return List.of();
    }
    List<Deviation> left = remainingDeviations(state);
    if (!left.equals(before)) {
      before = left;
      changedNanos = nowNanos;
    }
    boolean late = nowNanos - changedNanos > PATIENCE_NANOS;
    boolean isDamaged = left.stream().anyMatch(each -> isOpen(each, Kind.DAMAGE));
    for (Kind kind : Kind.values()) {
      List<Deviation> open = left.stream().filter(each -> isOpen(each, kind)).toList();
      if (kind.needsQuorum() && isDamaged && !late && !state.topology().hasQuorum()) {
        return followPlan(state, nowNanos);
      }
      given.removeIf(each -> countLeaderless(each, state) == 1 && attempted.add(each.command()));
      List<Command> commands = commandsFor(open, state);
      if (!commands.isEmpty()) {
        changedNanos = nowNanos;
        return commands;
      }
      for (Deviation each : open) {
        if (late || hasFailed(each, state)) {
          abandoned.add(each);
          changedNanos = nowNanos;
        }
      }
      if (left.stream().anyMatch(each -> isOpen(each, kind))) {
        return List.of();
      }
    }
    if (late || !left.isEmpty() || !isRecovering(state)) {
      finishedMicros = state.nowMicros();
    }
    return List.of();
  }

  /** Without a quorum, only the plan knows what may help. The user decides on a loss of data. */
  private List<Command> followPlan(ConsoleState state, long nowNanos) {
    PlanStep step = RecoveryPlan.of(state).steps().stream().findFirst().orElse(null);
    if (step != null && step.losesData()) {
      finishedMicros = state.nowMicros();
    } else if (step != null && step.command() != null && attempted.add(step.command())) {
      changedNanos = nowNanos;
      return List.of(step.command());
    }
    return List.of();
  }

  /** If nothing was wrong that healing could change, the symptoms have no reason to end. */
  private boolean isRecovering(ConsoleState state) {
    return !Symptoms.ofNodes(state).isEmpty()
        || (!given.isEmpty() && Symptoms.ofService(state).isPresent());
  }

  private List<Deviation> remainingDeviations(ConsoleState state) {
    return Deviation.of(state, reason).stream()
        .filter(each -> each.kind() != Kind.LOCK || !keepsLock)
        .toList();
  }

  private boolean isOpen(Deviation each, Kind kind) {
    return each.kind() == kind && !contains(abandoned, each);
  }

  private static boolean contains(List<Deviation> all, Deviation one) {
    return all.stream().anyMatch(one::isSame);
  }

  /** Nodes are rebuilt or added one at a time, because each changes the members. */
  private List<Command> commandsFor(List<Deviation> open, ConsoleState state) {
    List<Command> commands = new ArrayList<>();
    for (Deviation each : open) {
      boolean alone = each.kind() == Kind.DAMAGE || each.kind() == Kind.MISSING;
      if (alone && open.stream().anyMatch(other -> contains(given, other))) {
        break;
      }
      if (!contains(given, each) && possible.test(each.command(), state)) {
        given.add(each);
        commands.add(each.command());
        if (each.kind() == Kind.LOCK) {
          unlockedMicros = state.nowMicros();
        } else if (each.command() instanceof HealAll) {
          // It locks the faults, even if they were unlocked a moment ago.
          given.removeIf(earlier -> earlier.kind() == Kind.LOCK);
        }
        if (alone) {
          break;
        }
      }
    }
    return commands;
  }

  private boolean hasFailed(Deviation each, ConsoleState state) {
    // An automatic repair may have come first.
    if (each.command() instanceof RebuildNode(NodeId node) && state.isUnderRepair(node)) {
      return false;
    }
    long failures =
        outcomesOf(each, state)
            .filter(outcome -> outcome instanceof Outcome.Fail || Outcome.isPartlyDone(outcome))
            .count();
    return failures > Math.min(1, countLeaderless(each, state));
  }

  /** The leader may be gone before the console learns of it. Such a command gets a second try. */
  private long countLeaderless(Deviation each, ConsoleState state) {
    return outcomesOf(each, state)
        .filter(outcome ->
            outcome instanceof Outcome.Fail fail && fail.reason() == FailReason.NO_LEADER)
        .count();
  }

  private Stream<Outcome> outcomesOf(Deviation each, ConsoleState state) {
    return state.commands().stream()
        .filter(asked -> asked.requestedAtMicros() >= startedMicros)
        .filter(asked -> asked.command().equals(each.command()))
        .flatMap(asked -> Stream.ofNullable(asked.outcome()));
  }

  /** Whether a fault was injected after its start. It reverts faults only once. */
  public boolean isOvertaken(ConsoleState state) {
    return state.timeline().hasFaultSince(startedMicros);
  }

  /** Whether a fault was injected after it unlocked them or finished. That one is meant to stay. */
  public boolean isSuperseded(ConsoleState state) {
    return state.timeline().hasFaultSince(Math.min(unlockedMicros, finishedMicros));
  }

  public boolean hasGivenCommands() {
    return !given.isEmpty() || !attempted.isEmpty();
  }

  /** Whether this command is one that it has asked for. */
  public boolean hasGiven(Command command) {
    return attempted.contains(command)
        || given.stream().anyMatch(each -> each.command().equals(command));
  }

  /** What there is to heal, such as a node that is down. */
  public static List<Text> describeDeviations(ConsoleState state) {
    return HealingFormatter.describeRemaining(Deviation.of(state, ""));
  }

  /** Whether everything is back to normal or the remaining steps were abandoned. */
  public boolean isFinished() {
    return finishedMicros != Long.MAX_VALUE;
  }

  /** Whether a leader serves, every member answers, and no alarm or deviation is left. */
  public boolean isNormal(ConsoleState state) {
    return remainingDeviations(state).isEmpty() && Symptoms.of(state).isEmpty();
  }

  /** Acknowledges the cleared alarms, except those raised after it finished. */
  public List<AlarmAction> acknowledgements(ConsoleState state) {
    return state.alarms().active().stream()
        .filter(
            line -> line.state() == AlarmState.RETURNED && line.raisedMicros() <= finishedMicros)
        .map(AlarmLine::key)
        .<AlarmAction>map(AlarmAction.Dismiss::new)
        .toList();
  }

  // Words

  /** Describes what healing would do in this state. */
  public static Text plan(ConsoleState state) {
    List<Deviation> all = Deviation.of(state, "");
    List<Text> unsettled = Symptoms.of(state);
    if (all.isEmpty() && !unsettled.isEmpty()) {
      return Text.of(HealingMsg.PLAN_WAIT, unsettled);
    }
    return HealingFormatter.withTolerance(
        all.isEmpty()
            ? Text.of(HealingMsg.PLAN_NOTHING)
            : Text.of(
                HealingMsg.PLAN, HealingFormatter.describeCompleted(all, state.faults().size())),
        state);
  }

  /** Summarises the completed and the remaining work. */
  public Text report(ConsoleState state) {
    List<Deviation> left = remainingDeviations(state);
    List<Deviation> done =
        given.stream().filter(each -> !contains(left, each) && !hasFailed(each, state)).toList();
    if (isNormal(state)) {
      return HealingFormatter.withTolerance(
          done.isEmpty()
              ? Text.of(wasNormal ? HealingMsg.DONE_NOTHING : HealingMsg.DONE_BY_ITSELF)
              : Text.of(HealingMsg.DONE, HealingFormatter.describeCompleted(done, faults)),
          state);
    }
    List<Text> open = describeRemaining(state);
    return done.isEmpty()
        ? Text.of(HealingMsg.LEFT_ONLY, open)
        : Text.of(HealingMsg.LEFT, HealingFormatter.describeCompleted(done, faults), open);
  }

  private Text progress(ConsoleState state) {
    List<Deviation> open =
        remainingDeviations(state).stream().filter(each -> contains(given, each)).toList();
    List<Text> steps =
        HealingFormatter.describeRemaining(open.isEmpty() ? remainingDeviations(state) : open);
    return Text.of(HealingMsg.UNDER_WAY, steps.isEmpty() ? Symptoms.of(state) : steps);
  }

  /** The current step, or the result with the way back. */
  public Headline headline(ConsoleState state, long atMicros) {
    if (!isFinished()) {
      return new Headline(progress(state), atMicros, false, null);
    }
    if (isNormal(state)) {
      return new Headline(report(state), atMicros, false, null);
    }
    Optional<Text> stop =
        RecoveryPlan.of(state).steps().stream()
            .limit(1)
            .filter(PlanStep::losesData)
            .map(step -> Text.of(HealingMsg.STOPS_BEFORE_LOSS, step.name()))
            .findFirst();
    return new Headline(
        stop.orElseGet(() -> report(state)),
        atMicros,
        true,
        null,
        stop.orElseGet(() -> Text.of(HealingMsg.LEFT_ONLY, describeRemaining(state))));
  }

  private List<Text> describeRemaining(ConsoleState state) {
    List<Text> open =
        new ArrayList<>(HealingFormatter.describeRemaining(remainingDeviations(state)));
    open.addAll(Symptoms.of(state));
    return open;
  }
}
