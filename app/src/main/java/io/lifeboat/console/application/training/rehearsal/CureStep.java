package io.lifeboat.console.application.training.rehearsal;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One of the steps that solve a drill.
 *
 * @param number its position in the cure, from 1
 * @param onFaulty the step for each node that {@code faulty} can stand for; empty without that word
 * @param atMs the earliest time on the drill's clock
 * @param task the task that must have been given
 * @param malfunction the kind that it is for; null for all
 * @param unlessRepaired whether it is left out when another team repairs the drawn malfunctions
 */
public record CureStep(
    int number,
    Step step,
    Map<NodeId, Step> onFaulty,
    @Nullable Long atMs,
    @Nullable String task,
    @Nullable MalfunctionKind malfunction,
    boolean unlessRepaired) {
  public CureStep {
    onFaulty = ImmutableMap.copyOf(onFaulty);
  }

  boolean isFor(MalfunctionKind kind) {
    return malfunction == null || malfunction == kind;
  }

  List<Step> resolve(DrillProgress progress) {
    return onFaulty.isEmpty()
        ? List.of(step)
        : progress.malfunctions().stream()
            .filter(each -> isFor(each.kind()))
            .flatMap(each -> each.nodes().stream())
            .distinct()
            .filter(onFaulty::containsKey)
            .map(node -> Objects.requireNonNull(onFaulty.get(node)))
            .toList();
  }
}
