package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An action at a point in time.
 *
 * @param atMs on the scenario's clock, which starts when the cluster serves steadily
 * @param word its name in the file, such as "kill"
 * @param expectValue the value that a read should return, or null for any
 * @param when the event that it waits for from {@code atMs} on, or null
 */
public record Step(
    long atMs,
    String word,
    StepAction action,
    Expectation expect,
    @Nullable ExpectedValue expectValue,
    @Nullable Trigger when) {

  /**
   * The expected value of a read.
   *
   * @param value null when the key should have no value
   */
  public record ExpectedValue(@Nullable String value) {}

  /** The expected outcome of the step's commands. */
  public enum Expectation {
    OK,
    /** Refused, for example a write while the read-only switch is on. */
    FAIL,
    ANY;
  }

  /** Whether it has no time in its file, and so starts when the steps before it have finished. */
  public boolean followsPrevious() {
    return Trigger.PREVIOUS_STEPS.equals(when);
  }

  /** Whether the step only uses the store. A recovery does not wait for such steps. */
  boolean isClientRequest() {
    return action instanceof StepAction.Fixed(Command command)
        && (command instanceof OperatorCommand.ClientWrite
            || command instanceof OperatorCommand.ClientRead
            || command instanceof OperatorCommand.LocalRead);
  }

  /** Why this step cannot succeed on such a cluster; empty when it can, or need not. */
  public Optional<Explanation> notOfferedBy(EngineKind engine, Placement placement) {
    Optional<Explanation> never =
        when == null ? Optional.empty() : when.event().unsupportedReason(engine);
    return never.isPresent() || expect != Expectation.OK
        ? never
        : action.sampleCommand().flatMap(command -> NotOffered.by(engine, placement, command));
  }
}
