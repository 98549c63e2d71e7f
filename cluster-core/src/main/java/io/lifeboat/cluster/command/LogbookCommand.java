package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the operators' logbook: a note or an action at the console that sends no request to
 * the cluster. It is submitted like a command, so that facts and recordings contain it with its
 * time. The cluster takes no action on it.
 */
public sealed interface LogbookCommand extends Command {
  @Override
  default AccessRole requiredRole() {
    return AccessRole.OPERATOR;
  }

  /**
   * A remark.
   *
   * @param bookmark whether the user wants to return to this moment
   */
  @JsonTypeName("note")
  record WriteNote(String text, boolean bookmark) implements LogbookCommand {}

  /**
   * An operator's response to an alarm.
   *
   * @param alarm the stable name, such as "replica-lagging/n3"; null for all alarms that need a
   *     response
   * @param shelveMinutes how long the alarm is shelved; 0 for other responses
   */
  @JsonTypeName("act-on-alarm")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ActOnAlarm(@Nullable String alarm, AlarmAct act, int shelveMinutes)
      implements LogbookCommand {}

  enum AlarmAct {
    ACKNOWLEDGE,
    SHELVE,
    UNSHELVE,
    /** <em>Heal all</em> acknowledges a cleared alarm. That is no response of the operator. */
    DISMISS
  }

  /**
   * A drill starts.
   *
   * @param drill its name
   * @param seed for the random choices of the drill
   * @param definition the complete file, so that a recording can be scored without it
   * @param ruling null for a play that is judged by its definition and all rules
   */
  @JsonTypeName("begin-drill")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record BeginDrill(String drill, long seed, String definition, @Nullable Ruling ruling)
      implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /**
   * A malfunction that the drill caused. The trainee's diagnosis is compared with it.
   *
   * @param malfunction the name of a kind, such as "leader-killed"
   * @param nodes the nodes concerned; empty when there are none in particular
   */
  @JsonTypeName("begin-malfunction")
  record BeginMalfunction(String malfunction, List<NodeId> nodes) implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }

    public BeginMalfunction {
      nodes = List.copyOf(nodes);
    }
  }

  /** The trainee was shown the task. */
  @JsonTypeName("give-cue")
  record GiveCue(String task) implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /**
   * The trainee read a hint.
   *
   * @param hint counted from 1
   */
  @JsonTypeName("take-hint")
  record TakeHint(String task, int hint) implements LogbookCommand {}

  /**
   * The trainee's diagnosis.
   *
   * @param malfunction the name of a kind, such as "leader-killed"
   * @param nodes the nodes concerned; may be empty
   */
  @JsonTypeName("diagnose")
  record Diagnose(String malfunction, List<NodeId> nodes) implements LogbookCommand {
    public Diagnose {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * All nodes are stopped and started again to save a checkpoint. The interruption is not a failure
   * of the cluster.
   *
   * @param begins true before the first node stops, false when all run again
   */
  @JsonTypeName("housekeeping")
  record Housekeeping(boolean begins) implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /**
   * The drill's clock stops, or runs again. So does the cluster's, unless it has other processes.
   */
  @JsonTypeName("hold")
  record Hold(boolean begins) implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /**
   * A trainee starts or stops taking part.
   *
   * @param name as the trainee entered it
   */
  @JsonTypeName("attend")
  record Attend(String name, boolean present) implements LogbookCommand {}

  /** A drill has ended. */
  @JsonTypeName("end-drill")
  record EndDrill(DrillEnd reason) implements LogbookCommand {}

  /** The case of the drill that has just ended was played twice more, in simulated time. */
  @JsonTypeName("reference-plays")
  record ReferencePlays(PlayOutcome nothing, PlayOutcome good) implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /** The result of the drill that has just ended. It stands even if the rules change. */
  @JsonTypeName("final-score")
  record FinalScore(int points, int of, boolean passed) implements LogbookCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  enum DrillEnd {
    /** All tasks have ended, completed or not. */
    DONE,
    TIME_OVER,
    /** The drill ended before acknowledged data could be lost. */
    DATA_AT_RISK,
    /** The trainee or the instructor ended the drill. */
    GIVEN_UP,
    /** A malfunction could not be caused, so the drill has no score. */
    NO_FAULT,
    /** The trainee handed the cluster over, to be judged as it is. */
    FINISHED,
    /** The trainee put a planned change off. The last diagnosis is the reason. */
    POSTPONED
  }
}
