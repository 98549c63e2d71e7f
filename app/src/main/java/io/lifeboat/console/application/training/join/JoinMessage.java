package io.lifeboat.console.application.training.join;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The messages between an instructor's console and a trainee's window. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
sealed interface JoinMessage {
  /** Increment this whenever these messages change. */
  int VERSION = 8;

  /** A message from the trainee. */
  sealed interface Up extends JoinMessage {}

  /** A message from the instructor's console. */
  sealed interface Down extends JoinMessage {}

  /**
   * The first message, which is repeated when the name changes.
   *
   * @param window stays the same when the window rejoins
   * @param name blank while the trainee has given none
   */
  record Introduce(UUID window, String name) implements Up {}

  record Submit(long id, Command command) implements Up {}

  record TakeHint(String task) implements Up {}

  record Diagnose(MalfunctionKind kind, List<NodeId> nodes) implements Up {}

  record Postpone(MalfunctionKind kind, List<NodeId> nodes) implements Up {}

  record GiveUp() implements Up {}

  /** Nothing else is sent until the trainee is introduced. */
  record Welcome(int version) implements Down {}

  record Seen(FactRecord fact) implements Down {}

  record Completed(long id, Outcome outcome) implements Down {}

  record Standing(ExerciseStatus status, ClusterReport report, @Nullable DrillStatus drill)
      implements Down {}

  record Debriefed(Debrief debrief) implements Down {}

  /**
   * The cluster is about to close.
   *
   * @param continues whether the exercise continues on another cluster
   */
  record Closing(boolean continues) implements Down {}
}
