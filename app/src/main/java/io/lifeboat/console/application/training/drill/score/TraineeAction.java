package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * A command of the trainee.
 *
 * @param name the person, in an exercise
 * @param outcome null while there is none
 * @param rating how it counts for the score, as far as is known
 * @param endangered whether facts that it certainly caused show a lost quorum
 * @param spendsMargin whether it takes the last working node that could fail, while another is out
 */
public record TraineeAction(
    CommandId id,
    Command command,
    @Nullable String name,
    long atMicros,
    @Nullable Outcome outcome,
    Rating rating,
    boolean endangered,
    boolean spendsMargin) {

  /** How a command counts. */
  public enum Rating {
    /** It only read data or made a copy. */
    LOOKED,
    /** It certainly had no effect. */
    REFUSED,
    /** It may be a part of the cure. */
    NEEDED,
    /** It refuses requests that were failing anyway. */
    MITIGATION,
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
        end instanceof Outcome.Fail ? Rating.REFUSED : rating,
        endangered,
        spendsMargin);
  }

  TraineeAction withDataRisk() {
    return new TraineeAction(id, command, name, atMicros, outcome, rating, true, spendsMargin);
  }

  TraineeAction asNeeded() {
    return new TraineeAction(
        id, command, name, atMicros, outcome, Rating.NEEDED, endangered, spendsMargin);
  }

  /** Its short name in quotation marks. */
  public Text quoted() {
    return Text.of(ChecklistMsg.BY_ACTION, CommandText.of(command).name());
  }

  boolean isUnnecessary() {
    return rating == Rating.UNNECESSARY;
  }

  /** Whether it may have changed the cluster. */
  public boolean isChange() {
    return rating != Rating.LOOKED && rating != Rating.REFUSED;
  }

  /** Whether it may have changed the cluster or its data. */
  public boolean hasEffect() {
    return isChange()
        || (command instanceof OperatorCommand.ClientWrite && rating != Rating.REFUSED);
  }
}
