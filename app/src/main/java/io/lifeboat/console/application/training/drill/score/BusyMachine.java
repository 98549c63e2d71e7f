package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Acknowledgement;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * When the machine was overloaded during a drill, and what that excuses.
 *
 * @param totalMs the length of all overloaded periods
 */
public record BusyMachine(long firstMicros, long lastMicros, long totalMs) {
  static final BusyMachine NEVER = new BusyMachine(Long.MAX_VALUE, Long.MIN_VALUE, 0);

  /**
   * A scheduler favours the sleeping thread that measures, so even a steady load shows only now and
   * then.
   */
  private static final long AFTEREFFECT_MICROS = 30_000_000;

  private static final Set<FailoverCause> UNPROVOKED =
      ImmutableSet.of(FailoverCause.UNKNOWN, FailoverCause.OTHER_FAULT, FailoverCause.LINK_FAULT);

  BusyMachine next(FactRecord record) {
    return record.fact() instanceof Fact.MachineBusy busy
        ? new BusyMachine(
            Math.min(firstMicros, record.atMicros()), record.atMicros(), totalMs + busy.periodMs())
        : this;
  }

  public boolean isRecentAt(long micros) {
    return lastMicros >= micros - AFTEREFFECT_MICROS;
  }

  /** A trainee cannot tell the fault's alarm from an earlier one that the machine has raised. */
  boolean excusesEarlyAlarm(Acknowledgement acknowledged, long faultMicros) {
    return acknowledged.atMicros() >= Math.max(faultMicros, firstMicros);
  }

  /** Whether a mitigation was met only because the machine made the cluster elect a leader. */
  static boolean hasMitigated(TaskState task, DrillProgress progress) {
    Long met = task.endedMicros();
    if (!(task.task().standard() instanceof Standard.Mitigate)
        || !task.isCompleted()
        || met == null
        || progress.response().actions().stream()
            .anyMatch(each -> each.isChange() && each.atMicros() <= met)) {
      return false;
    }
    List<Failover> failovers =
        progress.left().state().failovers().stream()
            .filter(
                each -> each.startedAtMicros() >= TaskEvaluator.firstMalfunctionMicros(progress))
            .filter(each -> each.startedAtMicros() <= met)
            .toList();
    return !failovers.isEmpty()
        && failovers.getLast().startedAtMicros() >= progress.time().busy().firstMicros
        && failovers.stream().map(Failover::cause).allMatch(UNPROVOKED::contains);
  }

  /** However slow the answers are, they come, and only the machine explains the delay. */
  static boolean isOnlySlow(ConsoleState now, DrillProgress progress) {
    return excusesSlowAnswers(now, progress)
        && RecentService.of(now).ended().counts().answeredPercent()
            >= ServiceCheck.LEAST_SERVED_PERCENT;
  }

  /** Only where no fault explains them, so that doing nothing does not pass. */
  static boolean excusesSlowAnswers(ConsoleState now, DrillProgress progress) {
    NodeId leader = now.service().leader();
    if (!progress.time().busy().isRecentAt(now.nowMicros())
        || leader == null
        || !now.service().leaderReady()) {
      return false;
    }
    Set<NodeId> healthy = new HashSet<>(now.members().voters());
    for (StartedMalfunction each : progress.malfunctions()) {
      if (isOver(each, progress)) {
        continue;
      }
      if (each.nodes().isEmpty() || each.nodes().contains(leader)) {
        return false;
      }
      // Followers send each other nothing.
      if (!each.isOnOneLink()) {
        each.nodes().forEach(healthy::remove);
      }
    }
    return healthy.size() >= Quorum.of(now.members().voters().size());
  }

  /** A node that runs again, or whose fault has passed, explains nothing. */
  private static boolean isOver(StartedMalfunction started, DrillProgress progress) {
    MalfunctionKind kind = started.kind();
    return (kind.isDeath()
            || kind == MalfunctionKind.NODE_FROZEN
            || kind == MalfunctionKind.NOTHING_LASTING)
        && progress.left().remainingFaults().stream()
            .noneMatch(fault -> started.nodes().containsAll(fault.targets()));
  }
}
