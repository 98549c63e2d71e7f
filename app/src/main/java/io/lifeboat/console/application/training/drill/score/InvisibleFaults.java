package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Followers send each other nothing, so a faulty link leaves no trace once a third node is elected.
 * Such a fault is not asked for. If the drill has no other fault, that would let a trainee pass
 * without doing anything, so the leadership goes back to the link instead.
 */
public final class InvisibleFaults {

  /** Leaves time for a further election, which may show the fault again. */
  public static final long SETTLED_MICROS = 5_000_000;

  private InvisibleFaults() {}

  /** Withdraws the invisible malfunctions, if the trainee has another one to find. */
  static List<StartedMalfunction> withdraw(List<StartedMalfunction> all, DrillProgress progress) {
    if (all.stream().noneMatch(each -> isInvisible(each, progress)) || areAllInvisible(progress)) {
      return all;
    }
    return all.stream()
        .map(each ->
            isInvisible(each, progress) ? each.withdrawnAt(progress.time().nowMicros()) : each)
        .toList();
  }

  /** Leaves out the unfinished tasks that ask only for withdrawn malfunctions. */
  static List<TaskState> stillAsked(List<TaskState> tasks, List<StartedMalfunction> all) {
    return all.stream().allMatch(each -> each.withdrawnMicros() == null)
        ? tasks
        : tasks.stream().filter(task -> task.stage().isOver() || !isWithdrawn(task, all)).toList();
  }

  private static boolean isWithdrawn(TaskState task, List<StartedMalfunction> all) {
    if (!(task.task().standard() instanceof Standard.Diagnose asked)) {
      return false;
    }
    List<StartedMalfunction> meant =
        all.stream().filter(each -> each.kind() == asked.kind()).toList();
    return !meant.isEmpty() && meant.stream().allMatch(each -> each.withdrawnMicros() != null);
  }

  /** The node that must lead for any fault to show. The trainee's own remedy is never undone. */
  public static Optional<NodeId> leaderNeeded(DrillProgress progress) {
    // A handover in a terminal is not among the actions.
    if (!areAllInvisible(progress)
        || progress.drill().needsTerminal()
        || progress.response().actions().stream().anyMatch(TraineeAction::isChange)) {
      return Optional.empty();
    }
    return progress.malfunctions().stream()
        .filter(each -> isInvisible(each, progress))
        .flatMap(each -> formerLeaders(each, progress).filter(each.nodes()::contains))
        .findFirst();
  }

  private static boolean areAllInvisible(DrillProgress progress) {
    return progress.malfunctions().stream()
        .allMatch(each -> each.withdrawnMicros() != null || isInvisible(each, progress));
  }

  /** Drills without a checklist keep their questions. */
  private static boolean isInvisible(StartedMalfunction fault, DrillProgress progress) {
    ConsoleState state = progress.left().state();
    NodeId leader = state.service().leader();
    return progress.drill().goals() != null
        && fault.isOnOneLink()
        && fault.settledMicros() == null
        && leader != null
        && fault.nodes().stream().allMatch(end -> follows(end, leader, state))
        && formerLeaders(fault, progress).findAny().isPresent()
        && progress.time().nowMicros() - state.failovers().getLast().startedAtMicros()
            >= SETTLED_MICROS;
  }

  private static Stream<NodeId> formerLeaders(StartedMalfunction fault, DrillProgress progress) {
    return progress.left().state().failovers().stream()
        .filter(each -> each.startedAtMicros() >= fault.atMicros())
        .map(Failover::lost);
  }

  /** A node that does not hear the leader asks the others for votes, which shows its links. */
  private static boolean follows(NodeId node, NodeId leader, ConsoleState state) {
    return !node.equals(leader)
        && state.topology().isLinked(leader, node)
        && state.node(node).filter(ObservedNode::isAvailable).isPresent();
  }
}
