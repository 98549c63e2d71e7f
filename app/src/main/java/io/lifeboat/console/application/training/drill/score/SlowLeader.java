package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds that the trainee of a mixed case has left the leadership with a slow follower. */
final class SlowLeader {
  private static final Set<MalfunctionKind> SLOW =
      ImmutableSet.of(
          MalfunctionKind.DISK_SLOW, MalfunctionKind.HOST_STARVED, MalfunctionKind.LINK_SLOW);

  /** A trainee who looks at the result of a handover can take it back in this time. */
  private static final long GRACE_MICROS = 15_000_000;

  private SlowLeader() {}

  static @Nullable Finding find(DrillProgress progress) {
    ConsoleState now = progress.left().state();
    NodeId leader = now.service().leader();
    if (!progress.drill().isMixed()
        || leader == null
        || leader.equals(progress.left().start().service().leader())
        || now.failovers().isEmpty()
        || now.failovers().getLast().cause() != FailoverCause.TRANSFER
        || !isSlow(leader, progress)) {
      return null;
    }
    long since = now.failovers().getLast().startedAtMicros();
    List<TraineeAction> handovers =
        progress.response().actions().stream()
            .filter(each -> each.command().equals(new OperatorCommand.TransferLeadership(leader)))
            .toList();
    return progress.time().runningMicros(since, now.nowMicros()) >= GRACE_MICROS
        ? Finding.failed(ChecklistMsg.SLOW_LEADER, leader).causedBy(handovers)
        : null;
  }

  private static boolean isSlow(NodeId node, DrillProgress progress) {
    return progress.malfunctions().stream()
            .anyMatch(each -> SLOW.contains(each.kind()) && each.nodes().contains(node))
        && progress.left().remainingFaults().stream()
            .anyMatch(fault -> fault.targets().contains(node));
  }
}
