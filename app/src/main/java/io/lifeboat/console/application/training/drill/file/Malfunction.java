package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.MalfunctionKind;
import java.util.List;

/**
 * A malfunction, which is hidden from the trainee. A role in its steps keeps referring to the node
 * it first resolved to.
 *
 * @param steps the steps, sorted by their time after the start of the drill
 * @param repairedAfterMs how long after a correct diagnosis another team repairs it, for example
 *     the network team; 0 if the trainee must repair it
 */
public record Malfunction(MalfunctionKind kind, List<Step> steps, long repairedAfterMs) {
  public Malfunction {
    steps = List.copyOf(steps);
  }

  /** Whether the command can be what the trainee must find. */
  public boolean isCausedBy(Command command) {
    return MalfunctionKind.of(command, null)
        .map(caused -> caused.family() == kind.family() || kind == MalfunctionKind.SLOW_CLIENT)
        .orElse(kind == MalfunctionKind.BAD_WRITE);
  }

  boolean hasCommand(Class<? extends Command> kind) {
    return steps.stream()
        .flatMap(step -> step.action().sampleCommand().stream())
        .anyMatch(kind::isInstance);
  }

  /** When it starts, in milliseconds after the start of the drill. */
  public long atMs() {
    return steps.getFirst().atMs();
  }
}
