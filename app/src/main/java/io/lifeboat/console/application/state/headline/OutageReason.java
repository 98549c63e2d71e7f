package io.lifeboat.console.application.state.headline;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/** Says why clients suffer. The status bar and the plan of recovery give this one reason. */
public final class OutageReason {
  private OutageReason() {}

  /** Empty if they get the full service, or if the reason is not known. */
  public static Optional<Text> of(ConsoleState state) {
    return ServiceHeadline.describeObstacle(state)
        .or(() -> WriteRefusal.of(state).map(refusal -> refusal.sentence(false)))
        .or(() -> ofTraffic(state).map(Headline::situation));
  }

  private static Optional<Headline> ofTraffic(ConsoleState state) {
    return switch (state.service().status()) {
      // A policy that degrades the service during an outage is not its cause.
      case DOWN -> TrafficHeadline.ofOverload(state);
      case DEGRADED ->
          TrafficHeadline.ofOverload(state).or(() -> TrafficHeadline.ofDegradation(state));
      case UP, UNKNOWN -> Optional.empty();
    };
  }
}
