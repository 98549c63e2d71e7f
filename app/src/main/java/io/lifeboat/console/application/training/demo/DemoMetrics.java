package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import org.jspecify.annotations.Nullable;

/**
 * The figures that an audience sees in large type.
 *
 * @param leaderlessMicros how long the last lost leader was missing, which counts up until one is
 *     elected; null if none was lost. A handover is no loss
 * @param writes null before the first write
 */
public record DemoMetrics(@Nullable Long leaderlessMicros, @Nullable WriteCount writes) {
  public static DemoMetrics of(ConsoleState state) {
    Long leaderless = null;
    for (Failover each : state.failovers()) {
      if (each.cause() == FailoverCause.TRANSFER) {
        continue;
      }
      Double elected = each.electedMs();
      if (elected != null) {
        leaderless = Math.round(elected * 1_000);
      } else if (each.equals(state.failovers().getLast()) && state.service().leader() == null) {
        leaderless = Math.max(0, state.awakeMicrosSince(each.startedAtMicros()));
      }
    }
    return new DemoMetrics(leaderless, WriteCount.of(state).orElse(null));
  }
}
