package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures that an audience sees in large type.
 *
 * @param leaderlessMicros the last time without a leader, which counts up until one is elected;
 *     null if no leader was lost
 * @param longestMicros the longest such time, or null
 * @param writes null before the first write
 */
public record DemoMetrics(
    @Nullable Long leaderlessMicros, @Nullable Long longestMicros, @Nullable WriteCount writes) {

  public static DemoMetrics of(ConsoleState state) {
    List<Failover> all = state.failovers();
    List<Long> lengths = new ArrayList<>();
    for (Failover each : all) {
      Double elected = each.electedMs();
      if (elected != null) {
        lengths.add(Math.round(elected * 1_000));
      } else if (each.equals(all.getLast()) && state.service().leader() == null) {
        lengths.add(Math.max(0, state.nowMicros() - each.startedAtMicros()));
      }
    }
    return new DemoMetrics(
        lengths.isEmpty() ? null : lengths.getLast(),
        lengths.stream().max(Long::compare).orElse(null),
        WriteCount.of(state).orElse(null));
  }
}
