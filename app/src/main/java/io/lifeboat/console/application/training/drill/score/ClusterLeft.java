package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Goals;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as the trainee would leave it now, and what it is measured against.
 *
 * @param goals null if it need only be no worse than the malfunctions left it
 * @param struckMargin the margin at the start, less what was not taken by the trainee's own choice
 * @param agreedMicros when a comparison last found all voters equal, or null
 * @param shelved the alarms that the trainee has shelved
 */
record ClusterLeft(
    ConsoleState start,
    ConsoleState state,
    @Nullable Goals goals,
    int struckMargin,
    @Nullable Long agreedMicros,
    List<AlarmLine> shelved) {
  static ClusterLeft atStart(Drill drill, Ruling ruling, ConsoleState state) {
    int margin = state.service().margin();
    Ruling.Checklist ruled = ruling.checklist();
    Goals goals =
        drill.goals() == null && ruled != null
            ? new Goals(ruled.tolerates(), Goals.Loss.NONE)
            : drill.goals();
    return new ClusterLeft(state, state, goals, margin, null, List.of());
  }

  ClusterLeft next(DrillProgress progress, Transition transition) {
    int margin = transition.after().service().margin();
    int lost = state.service().margin() - margin;
    boolean isStruck = lost > 0 && margin < struckMargin && !isTraineesChoice(progress, transition);
    boolean agree =
        transition.record().fact() instanceof Fact.ReplicasAgree f
            && f.nodes().containsAll(transition.after().members().voters());
    return new ClusterLeft(
        start,
        transition.after(),
        goals,
        isStruck ? Math.max(margin, struckMargin - lost) : struckMargin,
        agree ? (Long) transition.at() : agreedMicros,
        transition.traineeBefore().alarms().shelved());
  }

  /** A change of members names no cause, so a command that is in progress counts too. */
  private static boolean isTraineesChoice(DrillProgress progress, Transition transition) {
    if (transition.changesMembersFromOutside()) {
      return !progress.drill().asksFor(Standard.Members.class);
    }
    CommandId cause = transition.record().cause();
    return progress.response().actions().stream()
        .filter(each -> cause == null ? each.outcome() == null : each.id().equals(cause))
        .anyMatch(each ->
            each.isChange()
                && !ActionRater.isExpected(each.command(), progress)
                && !progress.drill().asksFor(each.command()));
  }

  /** The faults that still concern the members. A small quota is none once there is room. */
  List<InjectedFault> remainingFaults() {
    return state.ledger().active().stream()
        .filter(fault -> fault.kind() != FaultKind.QUOTA)
        .filter(fault ->
            fault.targets().isEmpty()
                || fault.targets().stream().anyMatch(state.members()::isMember))
        .toList();
  }

  int wantedMargin() {
    Integer declared = goals == null ? null : goals.tolerates();
    return declared == null ? start.service().margin() : declared;
  }

  /** Whether clients ask for more than the cluster can serve, even without their retries. */
  boolean isOverloaded() {
    return state
        .overload()
        .map(load -> load.factor() >= 1)
        .orElse(state.ledger().overload().isPresent());
  }

  /** Leaves out the state, which is large. */
  @Override
  public String toString() {
    return state.service().toString();
  }
}
