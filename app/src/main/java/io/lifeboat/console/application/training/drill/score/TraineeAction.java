package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A command of the trainee.
 *
 * @param name the person, in an exercise
 * @param outcome null while there is none
 * @param worth how it counts for the score, as far as is known
 * @param endangered whether facts that it certainly caused show a lost quorum
 */
public record TraineeAction(
    CommandId id,
    Command command,
    @Nullable String name,
    long atMicros,
    @Nullable Outcome outcome,
    Rating worth,
    boolean endangered) {

  /** How a command counts. */
  public enum Rating {
    /** It only read data or made a copy. */
    LOOKED,
    /** It certainly had no effect. */
    REFUSED,
    /** It may be a part of the cure. */
    NEEDED,
    UNNECESSARY,
    /** The command was <em>Heal all</em>. */
    SAFETY_LEVER
  }

  TraineeAction with(Outcome end) {
    return new TraineeAction(
        id,
        command,
        name,
        atMicros,
        end,
        end instanceof Outcome.Fail ? Rating.REFUSED : worth,
        endangered);
  }

  TraineeAction withDataRisk() {
    return new TraineeAction(id, command, name, atMicros, outcome, worth, true);
  }

  TraineeAction asNeeded() {
    return new TraineeAction(id, command, name, atMicros, outcome, Rating.NEEDED, endangered);
  }

  /** Whether it may have changed the cluster. */
  boolean isChange() {
    return worth != Rating.LOOKED && worth != Rating.REFUSED;
  }
}
