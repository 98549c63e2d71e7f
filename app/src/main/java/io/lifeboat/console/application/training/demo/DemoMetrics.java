package io.lifeboat.console.application.training.demo;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import org.jspecify.annotations.Nullable;

/**
 * The figures that an audience sees in large type.
 *
 * @param unservedMicros the latest time without service; null if there is none to show
 * @param isOngoing whether that time still counts up
 * @param writes null before the first write
 */
public record DemoMetrics(
    @Nullable Long unservedMicros, boolean isOngoing, @Nullable WriteCount writes) {
  public static DemoMetrics of(ConsoleState state) {
    TimeWithoutService time = TimeWithoutService.of(state);
    // An outage is reported a moment after the leader is lost. An earlier one must not pass for it.
    boolean isShown = time.isOngoing() || (time.lastMicros() > 0 && state.service().leaderReady());
    return new DemoMetrics(
        isShown ? time.lastMicros() : null, time.isOngoing(), WriteCount.of(state).orElse(null));
  }
}
