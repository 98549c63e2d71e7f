package io.lifeboat.console.application.training.drill.file;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.BilingualText;
import java.util.Set;

/**
 * When a task is given, and its text.
 *
 * @param words the text for the trainee
 */
public record Cue(When when, BilingualText words) {

  /** The condition for the task. */
  public sealed interface When {}

  /** A time after the start of the drill. */
  public record At(long ms) implements When {}

  /** One of these alarms was raised after the first malfunction started. */
  public record Raised(Set<AlarmKind> alarms) implements When {
    public Raised {
      alarms = ImmutableSet.copyOf(alarms);
    }
  }

  /** Another task has ended. */
  public record After(String task) implements When {}

  /** A time after the first malfunction started, but not while a fault is being injected. */
  public record Broken(long ms) implements When {}
}
