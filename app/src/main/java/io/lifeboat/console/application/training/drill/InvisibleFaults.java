package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Followers send each other nothing, so a faulty link leaves no trace once a third node is elected.
 * Such a fault is not asked for. If the drill has no other fault, that would let a trainee pass
 * without doing anything, so the leadership goes back to the link instead.
 */
final class InvisibleFaults {

  /** Leaves time for a further election, which may show the fault again. */
  static final long SETTLED_MICROS = 5_000_000;

  private InvisibleFaults() {}

  /** Withdraws the invisible malfunctions, if the trainee has another one to find. */
  static List<StartedMalfunction> withdraw(List<StartedMalfunction> all, DrillProgress course) {
    if (all.stream().noneMatch(each -> isInvisible(each, course)) || areAllInvisible(course)) {
      return all;
    }
    return all.stream()
        .map(each -> isInvisible(each, course) ? each.withdrawnAt(course.nowMicros()) : each)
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
  static Optional<NodeId> leaderNeeded(DrillProgress course) {
    if (!areAllInvisible(course) || course.actions().stream().anyMatch(TraineeAction::isChange)) {
      return Optional.empty();
    }
    return course.malfunctions().stream()
        .filter(each -> isInvisible(each, course))
        .flatMap(each -> formerLeaders(each, course).filter(each.nodes()::contains))
        .findFirst();
  }

  private static boolean areAllInvisible(DrillProgress course) {
    return course.malfunctions().stream()
        .allMatch(each -> each.withdrawnMicros() != null || isInvisible(each, course));
  }

  /** Drills without a checklist, and so the recordings up to 1.0.0, keep their questions. */
  private static boolean isInvisible(StartedMalfunction fault, DrillProgress course) {
    ConsoleState state = course.left().state();
    NodeId leader = state.service().leader();
    return course.drill().goals() != null
        && fault.kind().isOnLink()
        && fault.nodes().size() == 2
        && fault.settledMicros() == null
        && leader != null
        && fault.nodes().stream().allMatch(end -> follows(end, leader, state))
        && formerLeaders(fault, course).findAny().isPresent()
        && course.nowMicros() - state.failovers().getLast().startedAtMicros() >= SETTLED_MICROS;
  }

  private static Stream<NodeId> formerLeaders(StartedMalfunction fault, DrillProgress course) {
    return course.left().state().failovers().stream()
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
