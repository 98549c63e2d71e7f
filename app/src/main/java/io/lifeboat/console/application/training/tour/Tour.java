package io.lifeboat.console.application.training.tour;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the tour. Immutable. It continues when the cluster or the user has done what a
 * step waits for, and never skips a text that the user must read.
 *
 * @param killed the leader that was killed, or null
 * @param sinceMicros when the tour started, on the fact clock
 */
public record Tour(Step step, @Nullable NodeId killed, long sinceMicros) {

  /** The steps of the tour. */
  public enum Step {
    WELCOME(true),
    QUESTIONS(true),
    SELECT_LEADER(false),
    KILL(false),
    WATCH(true),
    WHY(true),
    RESTORE(false),
    DONE(true);

    private final boolean read;

    Step(boolean read) {
      this.read = read;
    }

    /** Whether the step ends when the user has read it. All others end after an action. */
    public boolean isReadingStep() {
      return read;
    }
  }

  /** The state before the first step. */
  public static Tour start(ConsoleState state) {
    return new Tour(Step.WELCOME, null, state.nowMicros());
  }

  /** The next step, after the user has read the text. */
  public Tour markRead() {
    return step.isReadingStep() && step != Step.DONE
        ? withStep(Step.values()[step.ordinal() + 1])
        : this;
  }

  /** The previous step, so that the user can read it again. */
  public Tour back() {
    return switch (step) {
      case WELCOME, QUESTIONS -> withStep(Step.WELCOME);
      case SELECT_LEADER, KILL -> withStep(Step.QUESTIONS);
      case WATCH, WHY, RESTORE, DONE -> this;
    };
  }

  /**
   * The state after a check of the cluster.
   *
   * @param selected the node that is selected
   */
  public Tour next(ConsoleState state, @Nullable NodeId selected) {
    NodeId leader = state.service().leader();
    return switch (step) {
      case WELCOME, QUESTIONS, WATCH, WHY, DONE -> this;
      case SELECT_LEADER ->
          leader != null && leader.equals(selected)
              ? withStep(Step.KILL)
              : advanceIfLeaderKilled(state);
      case KILL -> {
        if (leader != null && !leader.equals(selected)) {
          yield withStep(Step.SELECT_LEADER);
        }
        yield advanceIfLeaderKilled(state);
      }

      case RESTORE -> areAllNodesActive(state) ? withStep(Step.DONE) : this;
    };
  }

  /** Continues when the leader has been killed, in whatever way. */
  private Tour advanceIfLeaderKilled(ConsoleState state) {
    return state.failovers().reversed().stream()
        .filter(failover -> failover.startedAtMicros() > sinceMicros)
        .filter(failover -> failover.cause() == FailoverCause.KILL)
        .findFirst()
        .map(failover -> new Tour(Step.WATCH, failover.lost(), sinceMicros))
        .orElse(this);
  }

  /** The failover that the user caused, once a client's write succeeded after it. */
  public Optional<Failover> failover(ConsoleState state) {
    return state.failovers().reversed().stream()
        .filter(failover -> failover.startedAtMicros() > sinceMicros)
        .filter(failover -> failover.lost().equals(killed))
        .filter(failover -> failover.firstClientSuccessMs() != null)
        .findFirst();
  }

  /** Whether every node takes part again. */
  private static boolean areAllNodesActive(ConsoleState state) {
    return state.nodes().stream().allMatch(NodeView::canParticipate);
  }

  private Tour withStep(Step next) {
    return new Tour(next, killed, sinceMicros);
  }
}
