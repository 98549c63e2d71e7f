package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Set;

/** The events of the cluster's clock. */
final class ClockEvents {

  private ClockEvents() {}

  static EventText changed(Fact.ClockChanged f) {
    return event(
        f.paused()
            ? Text.of(ClockMsg.EVENT_PAUSED)
            : Text.of(ClockMsg.EVENT_RUNS, ClockState.describeSpeed(f.percent())),
        ClockMsg.EVENT_WHY);
  }

  static EventText stepped(Fact.ClockStepped f) {
    return event(ClockState.describeStep(f.explanation()), ClockMsg.STEP_WHY);
  }

  private static EventText event(Text title, ClockMsg reason) {
    return EventText.of(Category.COMMAND, Severity.NORMAL, title, Text.of(reason), Set.of());
  }
}
