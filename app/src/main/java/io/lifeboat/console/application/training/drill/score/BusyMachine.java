package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Acknowledgement;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.HashSet;
import java.util.Set;

/**
 * When the machine was overloaded during a drill, and what that excuses. Recordings up to 1.2.0
 * have no such facts, and so keep their scores.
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

  /** Only where no malfunction explains them, so that doing nothing does not pass. */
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
