package io.lifeboat.console.application.training.tour;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the tour through the three mechanisms. Immutable. A step either is read or waits
 * for what the user does to the cluster.
 *
 * @param sinceMicros when the current mechanism's first step started, on the fact clock
 * @param found what the part on degradation found, because it changes the level; null before it
 */
public record Tour(Step step, long sinceMicros, @Nullable Protection found) {

  public enum Step {
    WELCOME,
    DAMAGE,
    REPAIR,
    REPAIRED,
    PAUSE,
    KILL,
    STEP,
    RESUME,
    ELECTED,
    REPLAY,
    VOTES,
    RESTART,
    POLICY_OFF,
    OVERLOAD,
    QUEUED,
    SWITCHED,
    SHED,
    DONE;

    /** Whether the step ends when the user has read it. All others end after an action. */
    public boolean isReadingStep() {
      return this == WELCOME
          || this == REPAIRED
          || this == ELECTED
          || this == VOTES
          || this == DONE;
    }
  }

  /** What the tour changes: the level, the switches that each level resets, and Shed batch. */
  public record Protection(ToleranceLevel level, Set<SwitchName> switchesOn, boolean shedsBatch) {
    /** The next commands that bring it back; none when it is in force. */
    public List<Command> restoringCommands(ConsoleState state) {
      if (state.degradation().tolerance() != level) {
        return List.of(new SwitchCommand.SetTolerance(level));
      }
      List<Command> commands =
          Arrays.stream(SwitchName.values())
              .filter(name -> switchesOn.contains(name) != state.switchesOn().contains(name))
              .<Command>map(name -> new SwitchCommand.SetSwitch(name, switchesOn.contains(name)))
              .collect(Collectors.toCollection(ArrayList::new));
      if (!shedsBatch && isBatchShedByHand(state)) {
        commands.add(
            new SwitchCommand.ForceSwitch(
                DegradeSwitch.SHED_BATCH,
                SwitchPosition.AUTO,
                OperatorName.current(),
                "",
                null,
                false));
      }
      return List.copyOf(commands);
    }
  }

  public static Tour start(ConsoleState state) {
    return new Tour(Step.WELCOME, state.nowMicros(), null);
  }

  /** The step after a text that was read. From an action, skips to the next mechanism. */
  public Tour skip(ConsoleState state) {
    return switch (step) {
      case WELCOME -> new Tour(Step.DAMAGE, state.nowMicros(), null);
      case DAMAGE, REPAIR, REPAIRED ->
          new Tour(
              ClockState.isControllable(state) ? Step.PAUSE : Step.KILL, state.nowMicros(), null);
      case ELECTED -> withStep(Step.REPLAY);
      // The killed node must still be started.
      case STEP, RESUME, REPLAY, VOTES -> withStep(Step.RESTART);
      case PAUSE, KILL, RESTART -> startDegradation(state);
      case POLICY_OFF, OVERLOAD, QUEUED, SWITCHED, SHED, DONE -> withStep(Step.DONE);
    };
  }

  private static Tour startDegradation(ConsoleState state) {
    ToleranceLevel level = state.degradation().tolerance();
    return new Tour(
        Step.POLICY_OFF,
        state.nowMicros(),
        level == null ? null : new Protection(level, state.switchesOn(), isBatchShedByHand(state)));
  }

  /** The previous step, if it is a text that the user can read again. */
  public Tour back() {
    return switch (step) {
      case DAMAGE -> withStep(Step.WELCOME);
      case REPLAY -> withStep(Step.ELECTED);
      case RESTART -> withStep(Step.VOTES);
      default -> this;
    };
  }

  /**
   * The step after a look at the cluster.
   *
   * @param isReplaying whether the window shows the election in slow motion
   */
  public Tour next(ConsoleState state, boolean isReplaying) {
    boolean isOverloaded = state.ledger().overload().isPresent();
    boolean hasPolicy = state.degradation().lowTolerance().isEmpty();
    return switch (step) {
      case DAMAGE -> damage(state).isPresent() ? withStep(Step.REPAIR) : this;
      case REPAIR ->
          damage(state)
                  .filter(each ->
                      each.repairedMicros() == null
                          && (state.isUnderRepair(each.damage().node())
                              || state.topology().suspects().contains(each.damage().node())))
                  .isPresent()
              ? this
              : withStep(Step.REPAIRED);
      case PAUSE, KILL, STEP, RESUME -> withStep(stepOfFailover(state));
      case REPLAY -> isReplaying ? withStep(Step.VOTES) : this;
      case RESTART ->
          state.nodes().stream().allMatch(ObservedNode::canParticipate) ? skip(state) : this;
      case POLICY_OFF -> hasPolicy ? this : withStep(Step.OVERLOAD);
      case OVERLOAD -> isOverloaded ? withStep(Step.QUEUED) : this;
      case QUEUED, SWITCHED -> {
        if (!isOverloaded) {
          yield withStep(Step.OVERLOAD);
        }
        if (isBatchShedByHand(state)) {
          yield withStep(Step.SWITCHED);
        }
        yield withStep(hasPolicy ? Step.SHED : Step.QUEUED);
      }
      case SHED -> isOverloaded ? this : withStep(Step.DONE);
      case WELCOME, REPAIRED, ELECTED, VOTES, DONE -> this;
    };
  }

  /** The user may also kill the leader without a pause, or resume at any time. */
  private Step stepOfFailover(ConsoleState state) {
    boolean isPaused = state.clock().isPaused();
    if (failover(state).isEmpty()) {
      return isPaused ? Step.KILL : step;
    } else if (!isPaused) {
      return Step.ELECTED;
    }
    return state.service().leader() != null && state.service().leaderReady()
        ? Step.RESUME
        : Step.STEP;
  }

  /** Whether the tour has asked for a pause, which must not outlast this step. */
  public boolean hasPaused() {
    return step == Step.KILL || step == Step.STEP || step == Step.RESUME;
  }

  private static boolean isBatchShedByHand(ConsoleState state) {
    return state
        .degradation()
        .switchOf(DegradeSwitch.SHED_BATCH)
        .filter(each -> each.position() == SwitchPosition.FORCED_ON)
        .isPresent();
  }

  /** The level that turns the policy on again. */
  public ToleranceLevel levelWithPolicy() {
    return found != null && found.level.degrades() ? found.level : ToleranceLevel.MEDIUM;
  }

  /** The damage that the user has done in this tour. */
  public Optional<DamageProgress> damage(ConsoleState state) {
    return Optional.ofNullable(state.detection().replicas().damage())
        .filter(each -> each.damage().atMicros() > sinceMicros);
  }

  /** The failover after the user has killed the leader. */
  public Optional<Failover> failover(ConsoleState state) {
    return state.failovers().stream()
        .filter(each -> each.startedAtMicros() > sinceMicros && each.cause() == FailoverCause.KILL)
        .findFirst();
  }

  private Tour withStep(Step next) {
    return new Tour(next, sinceMicros, found);
  }
}
