package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.model.StepEvent;
import org.jspecify.annotations.Nullable;

/** Commands for the clock of a cluster whose nodes are threads of this process. */
public sealed interface ClockCommand extends Command {

  @Override
  default AccessRole requiredRole() {
    return AccessRole.INSTRUCTOR;
  }

  /** Stops all timers, and holds all messages. */
  @JsonTypeName("pause-clock")
  record Pause() implements ClockCommand {}

  @JsonTypeName("resume-clock")
  record Resume() implements ClockCommand {}

  /**
   * Pauses, and runs to the next event.
   *
   * @param upTo the event up to which it goes on stepping; null for any
   */
  @JsonTypeName("step-clock")
  record Step(@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StepEvent upTo)
      implements ClockCommand {}

  /** Sets how fast the clock runs while it is not paused. */
  @JsonTypeName("set-speed")
  record SetSpeed(int percent) implements ClockCommand {}
}
