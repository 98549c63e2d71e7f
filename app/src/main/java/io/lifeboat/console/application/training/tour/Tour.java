package io.lifeboat.console.application.training.tour;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.NodeView;
import java.util.Optional;

/**
 * The progress of the tour through the three mechanisms. Immutable. A step either is read or waits
 * for what the user does to the cluster.
 *
 * @param sinceMicros when the current mechanism's first step started, on the fact clock
 */
public record Tour(Step step, long sinceMicros) {

  /** The steps of the tour. */
  public enum Step {
    WELCOME,
    DAMAGE,
    REPAIR,
    REPAIRED,
    KILL,
    ELECTED,
    RESTART,
    OVERLOAD,
    SHED,
    DONE;

    /** Whether the step ends when the user has read it. All others end after an action. */
    public boolean isReadingStep() {
      return this == WELCOME || this == REPAIRED || this == ELECTED || this == DONE;
    }
  }

  public static Tour start(ConsoleState state) {
    return new Tour(Step.WELCOME, state.nowMicros());
  }

  /** The step after a text that was read. From an action, skips to the next mechanism. */
  public Tour skip(ConsoleState state) {
    return switch (step) {
      case WELCOME -> new Tour(Step.DAMAGE, state.nowMicros());
      case DAMAGE, REPAIR, REPAIRED -> new Tour(Step.KILL, state.nowMicros());
      case ELECTED -> withStep(Step.RESTART);
      case KILL, RESTART -> new Tour(Step.OVERLOAD, state.nowMicros());
      case OVERLOAD, SHED, DONE -> withStep(Step.DONE);
    };
  }

  /** The previous step, if it is a text that the user can read again. */
  public Tour back() {
    return switch (step) {
      case DAMAGE -> withStep(Step.WELCOME);
      case RESTART -> withStep(Step.ELECTED);
      default -> this;
    };
  }

  /** The step after a look at the cluster. */
  public Tour next(ConsoleState state) {
    boolean isOverloaded = state.ledger().overload().isPresent();
    return switch (step) {
      case DAMAGE -> damage(state).isPresent() ? withStep(Step.REPAIR) : this;
      case REPAIR ->
          damage(state)
                  .filter(
                      each ->
                          each.repairedMicros() == null
                              && (state.isUnderRepair(each.damage().node())
                                  || state.topology().suspects().contains(each.damage().node())))
                  .isPresent()
              ? this
              : withStep(Step.REPAIRED);
      case KILL -> failover(state).isPresent() ? withStep(Step.ELECTED) : this;
      case RESTART ->
          state.nodes().stream().allMatch(NodeView::canParticipate) ? skip(state) : this;
      case OVERLOAD -> isOverloaded ? withStep(Step.SHED) : this;
      case SHED -> isOverloaded ? this : withStep(Step.DONE);
      case WELCOME, REPAIRED, ELECTED, DONE -> this;
    };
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
    return new Tour(next, sinceMicros);
  }
}
