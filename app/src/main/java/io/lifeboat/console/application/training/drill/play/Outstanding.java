package io.lifeboat.console.application.training.drill.play;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Complaint;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.OtherTeam;
import io.lifeboat.console.application.training.drill.score.StoredValues;
import io.lifeboat.console.application.training.drill.score.TaskConditions;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a running drill waits for, as far as the trainee may know.
 *
 * @param byTask what open tasks lack, by their ids
 * @param awaitsChecklist whether the tasks are over, and only the checklist keeps the drill running
 * @param isDamageSpreading whether a task to keep values right is losing them now
 * @param otherTeam what the team does that a diagnosis has called; null if none was
 * @param busyMachine what a busy machine means for the trainee; null while it is not busy
 * @param complaint what a customer has written in a mixed case; null if none has
 */
public record Outstanding(
    Map<String, Text> byTask,
    boolean awaitsChecklist,
    boolean isDamageSpreading,
    @Nullable Text otherTeam,
    @Nullable Text busyMachine,
    @Nullable Text complaint) {
  public static final Outstanding NOTHING =
      new Outstanding(Map.of(), false, false, null, null, null);

  private static final long RECENT_DAMAGE_MICROS = 10_000_000;

  public Outstanding {
    byTask = ImmutableMap.copyOf(byTask);
  }

  public static Outstanding seenBy(
      ConsoleState trainee, DrillProgress progress, boolean awaitsChecklist) {
    TaskConditions conditions = new TaskConditions(trainee, progress);
    Map<String, Text> byTask = new HashMap<>();
    for (TaskState task : progress.tasks()) {
      if (task.stage() == TaskState.Stage.OPEN
          && task.task().standard() instanceof Standard.Timed standard) {
        conditions
            .findMissing(standard)
            .or(() -> describeRest(standard))
            .ifPresent(missing -> byTask.put(task.task().id(), missing));
      }
    }
    boolean isBusy = progress.time().busy().isRecentAt(progress.time().nowMicros());
    Complaint complaint = progress.complaint();
    return new Outstanding(
        byTask,
        awaitsChecklist,
        isDamageSpreading(trainee, progress),
        describeOtherTeam(progress),
        isBusy ? Text.of(DrillMsg.MACHINE_BUSY) : null,
        complaint == null || complaint == Complaint.NONE
            ? null
            : complaint.describe(progress.seed()));
  }

  private static boolean isDamageSpreading(ConsoleState trainee, DrillProgress progress) {
    StoredValues values = progress.data().values();
    return progress.drill().asksFor(Standard.KeepValues.class)
        && !values.wrongKeys().isEmpty()
        && progress.time().nowMicros() - values.changedMicros() < RECENT_DAMAGE_MICROS
        && WriteRefusal.of(trainee).isEmpty();
  }

  private static @Nullable Text describeOtherTeam(DrillProgress progress) {
    return Stream.concat(
            OtherTeam.reports(progress).map(report -> Text.of(DrillMsg.TASK_LINE, report)),
            Stream.ofNullable(describeRepair(progress)))
        .reduce(Wording::joinSentences)
        .orElse(null);
  }

  private static @Nullable Text describeRepair(DrillProgress progress) {
    OptionalLong left = OtherTeam.remainingMicros(progress);
    if (left.isEmpty()) {
      return OtherTeam.wasCalled(progress) ? Text.of(DrillMsg.TEAM_NOT_NEEDED) : null;
    }
    return left.getAsLong() == 0
        ? Text.of(DrillMsg.TEAM_DONE)
        : Text.of(DrillMsg.TEAM_CALLED, Math.ceilDiv(left.getAsLong(), 1_000_000));
  }

  /** Takes no state, so that it cannot reveal a hidden fault. */
  private static Optional<Text> describeRest(Standard.Timed standard) {
    return Optional.ofNullable(
        switch (standard) {
          case Standard.ReplicasAgree _ -> Text.of(DrillMsg.MISSING_COMPARISON);
          case Standard.NothingBroken _ -> Text.of(DrillMsg.MISSING_REPAIR);
          case Standard.ValuesRight _ -> Text.of(DrillMsg.MISSING_VALUES);
          case Standard.ReadValue read -> Text.of(DrillMsg.MISSING_READ, read.key());
          default ->
              standard.heldMs() == 0
                  ? null
                  : Text.of(DrillMsg.MISSING_TIME, standard.heldMs() / 1e3);
        });
  }
}
