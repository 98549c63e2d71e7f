package io.lifeboat.console.application.training.drill.debrief;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.StartedMalfunction;
import io.lifeboat.console.application.training.drill.score.StoredValues;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds when a malfunction ended.
 *
 * @param to the end of the drill, which is the result for one that never did
 */
record MalfunctionEnd(
    DrillReducer reducer, DrillProgress progress, StartedMalfunction broken, long to) {
  long micros() {
    return Math.min(Math.min(repaired(), removed()), recoveredInTerminal());
  }

  private long repaired() {
    return switch (broken.kind()) {
      case BAD_WRITE -> valuesRestored();
      case WORKER_DEADLINE -> leaseTimesMended();
      case LEADER_KILLED, NODE_KILLED, NODE_STOPPED, NODE_FROZEN ->
          broken.nodes().stream().mapToLong(this::runsAgain).max().orElse(to);
      default -> faultsEnded();
    };
  }

  /** The maintenance only shows this fault, which lies in the workers' times. */
  private long leaseTimesMended() {
    return progress.tasks().stream()
        .filter(each ->
            each.task().standard() instanceof Standard.LeaseFits
                && each.stage() == TaskState.Stage.MET)
        .flatMap(each -> Stream.ofNullable(each.endedMicros()))
        .findFirst()
        .orElse(to);
  }

  private long valuesRestored() {
    StoredValues values = progress.data().values();
    return values.wrongKeys().isEmpty() && values.changedMicros() > broken.atMicros()
        ? values.changedMicros()
        : to;
  }

  /** A stop is no fault, so the node's status decides. A malfunction may strike repeatedly. */
  private long runsAgain(NodeId node) {
    long struck =
        faults()
            .filter(fault -> fault.targets().contains(node))
            .mapToLong(FaultSpan::fromMicros)
            .max()
            .orElse(broken.atMicros());
    List<Interval<NodeStatus>> sinceDown =
        statuses(node, struck).dropWhile(each -> each.value().isUp()).toList();
    return sinceDown.isEmpty()
        ? faultsEnded()
        : first(sinceDown.stream(), ImmutableSet.of(NodeStatus.RUNNING, NodeStatus.REMOVED));
  }

  /** A fault no longer matters without its nodes, and a link goes with either end. */
  private long removed() {
    LongStream times =
        broken.nodes().stream()
            .mapToLong(
                node -> first(statuses(node, broken.atMicros()), Set.of(NodeStatus.REMOVED)));
    return (broken.isOnOneLink() ? times.min() : times.max()).orElse(to);
  }

  /** A repair with the store's own tools ends no fault, but it completes the recovery. */
  private long recoveredInTerminal() {
    Long restored = ScoreCalculator.restoredMicros(progress, broken.atMicros());
    return progress.drill().needsTerminal() && restored != null && restored > broken.atMicros()
        ? restored
        : to;
  }

  private Stream<Interval<NodeStatus>> statuses(NodeId node, long from) {
    return reducer.actualState().timeline().lanes(node).stream()
        .flatMap(lanes -> lanes.statuses().within(from, to).stream());
  }

  private long first(Stream<Interval<NodeStatus>> statuses, Set<NodeStatus> wanted) {
    return statuses
        .filter(each -> wanted.contains(each.value()) && each.fromMicros() > broken.atMicros())
        .mapToLong(Interval::fromMicros)
        .findFirst()
        .orElse(to);
  }

  /** Damage outlasts its injection, until it is repaired. */
  private long faultsEnded() {
    LongStream ends = faults().mapToLong(fault -> Objects.requireNonNullElse(fault.toMicros(), to));
    LongStream repairs =
        broken.nodes().stream()
            .mapToLong(this::copyRepaired)
            .filter(at -> broken.kind().isDamage() && at > broken.atMicros());
    return LongStream.concat(ends, repairs).max().orElse(to);
  }

  private long copyRepaired(NodeId node) {
    return progress.data().copies().lacking().containsKey(node)
        ? to
        : progress.data().copies().repairedMicros().getOrDefault(node, Long.MIN_VALUE);
  }

  private Stream<FaultSpan> faults() {
    long next =
        progress.malfunctions().stream()
            .filter(other ->
                other.atMicros() > broken.atMicros() && other.nodes().equals(broken.nodes()))
            .mapToLong(StartedMalfunction::atMicros)
            .min()
            .orElse(to);
    return reducer.actualState().timeline().faultsWithin(broken.atMicros(), next).stream()
        .filter(fault -> fault.fromMicros() >= broken.atMicros() && fault.fromMicros() < next)
        .filter(fault -> !reducer.isTraineeFault(fault.id()) && isOwn(fault));
  }

  /** A fault belongs to the malfunction with exactly its nodes, if there is one. */
  private boolean isOwn(FaultSpan fault) {
    if (progress.malfunctions().stream()
        .anyMatch(each -> each.atMicros() >= broken.atMicros() && fits(fault, each))) {
      return fits(fault, broken);
    }
    return broken.nodes().isEmpty()
        || fault.targets().isEmpty()
        || fault.targets().stream().anyMatch(broken.nodes()::contains);
  }

  private static boolean fits(FaultSpan fault, StartedMalfunction malfunction) {
    return malfunction.atMicros() <= fault.fromMicros()
        && ImmutableSet.copyOf(fault.targets()).equals(ImmutableSet.copyOf(malfunction.nodes()));
  }
}
