package io.lifeboat.console.ui.shell.status;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * What the quiet line of the status bar says about the clock.
 *
 * @param isAlone whether it replaces the rest of the line
 */
record ClockLine(List<Text> parts, boolean isAlone) {

  /** A replay has a separate speed, so it leaves out the cluster's. */
  static ClockLine of(ConsoleState state, boolean isLive) {
    ClockState clock = state.clock();
    List<Text> parts = new ArrayList<>();
    if (!clock.isPaused()) {
      if (clock.isSlowed() && isLive) {
        parts.add(Text.of(ClockMsg.SLOWED, ClockState.describeSpeed(clock.percent())));
      }
      return new ClockLine(parts, false);
    }
    if (!state.failovers().isEmpty() && !state.service().leaderReady()) {
      Failover last = state.failovers().getLast();
      double seconds = (state.nowMicros() - last.startedAtMicros()) / 1e6;
      parts.add(Text.of(ClockMsg.SINCE_LOSS, seconds, last.lost()));
    }
    parts.add(
        state.waitingCommands().reversed().stream()
            .map(each -> Text.of(ClockMsg.WAITS, CommandText.of(each.command()).name()))
            .findFirst()
            .orElse(Text.of(ClockMsg.STANDS_STILL)));
    return new ClockLine(parts, true);
  }
}
