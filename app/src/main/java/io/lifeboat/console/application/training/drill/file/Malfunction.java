package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A malfunction, which is hidden from the trainee. A role in its steps keeps referring to the node
 * it first resolved to.
 *
 * @param steps the steps, sorted by their time after the start of the drill
 * @param repairedAfterMs how long after a correct diagnosis another team repairs it, for example
 *     the network team; 0 if the trainee must repair it
 * @param report what the people on the spot say after a correct diagnosis, or null
 */
public record Malfunction(
    MalfunctionKind kind, List<Step> steps, long repairedAfterMs, @Nullable BilingualText report) {
  public Malfunction {
    steps = List.copyOf(steps);
  }

  /** Whether the command can be what the trainee must find. */
  public boolean isCausedBy(Command command) {
    return MalfunctionKind.of(command, null)
        .map(caused ->
            caused.family() == kind.family()
                || kind == MalfunctionKind.SLOW_CLIENT
                || kind == MalfunctionKind.WORKER_DEADLINE
                || kind == MalfunctionKind.NOTHING_LASTING)
        .orElse(
            switch (kind) {
              case WRONG_RULE -> command instanceof SwitchCommand.ActivatePolicy;
              case FORGOTTEN_SWITCH, WORKER_DEADLINE -> command instanceof SwitchCommand;
              default -> kind == MalfunctionKind.BAD_WRITE;
            });
  }

  /** Whether a trainee who sees what the command does would rightly diagnose this kind. */
  public boolean isNamedAfter(Command command) {
    return isCausedBy(command)
        && MalfunctionKind.of(command, null).map(this::isNameOf).orElse(true);
  }

  private boolean isNameOf(MalfunctionKind caused) {
    return switch (kind) {
      case LEADER_KILLED -> caused.isDeath();
      // These take several steps of other kinds, or follow from one.
      case PARTITION,
          LINK_FLAPPING,
          NODE_BEHIND,
          QUOTA_EXCEEDED,
          STORE_NEARLY_FULL,
          RETRY_STORM,
          SLOW_CLIENT,
          FAR_LEADER,
          WORKER_DEADLINE,
          NOTHING_LASTING ->
          true;
      default -> caused == kind;
    };
  }

  /** Whether it is nothing lasting, but looks like this kind for a while. */
  public boolean passesAs(MalfunctionKind seen) {
    return kind == MalfunctionKind.NOTHING_LASTING
        && steps.stream()
            .flatMap(step -> step.action().sampleCommand().stream())
            .anyMatch(command -> MalfunctionKind.of(command, null).orElse(null) == seen);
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
