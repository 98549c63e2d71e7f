package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that whatever the trainee has set is as it was at the start, or safer, or allowed. */
final class ProtectionsCheck {
  private ProtectionsCheck() {}

  static Finding of(DrillProgress progress) {
    return findLiftedLimit(progress).orElseGet(() -> ofSettings(progress));
  }

  /** Flags outlast a start that has failed, so they count and not the commands. */
  private static Optional<Finding> findLiftedLimit(DrillProgress progress) {
    if (progress.ruling().waives(Ruling.Rule.QUOTA_LIMIT)) {
      return Optional.empty();
    }
    ConsoleState now = progress.left().state();
    return now.members().all().stream()
        .sorted()
        .flatMap(node ->
            Setting.addedFlags(node, progress.left().start(), now, progress.drill())
                .flatMap(flag -> EngineAdapters.of(now).objectionTo(flag, node).stream()))
        .findFirst()
        .map(objection -> new Finding(Checklist.State.OPEN, objection));
  }

  private static Finding ofSettings(DrillProgress progress) {
    Map<Setting, TraineeAction> lastChanges = new LinkedHashMap<>();
    for (TraineeAction action : progress.response().actions()) {
      if (action.isChange()) {
        Setting.changedBy(action.command()).forEach(setting -> lastChanges.put(setting, action));
      }
    }
    List<TraineeAction> inForce =
        lastChanges.entrySet().stream()
            .filter(each -> isGivenUp(each.getKey(), each.getValue().command(), progress))
            .map(Map.Entry::getValue)
            .distinct()
            .toList();
    if (!inForce.isEmpty()) {
      return Finding.open(
              ChecklistMsg.STILL_IN_FORCE,
              inForce.size(),
              inForce.stream().map(TraineeAction::quoted).toList())
          .causedBy(inForce);
    }
    List<Text> shelved = progress.left().shelved().stream().map(AlarmLine::title).toList();
    return shelved.isEmpty()
        ? Finding.met(lastChanges.isEmpty() ? ChecklistMsg.NOTHING_SET : ChecklistMsg.SET_BACK)
        : Finding.open(ChecklistMsg.STILL_SHELVED, shelved.getFirst());
  }

  private static boolean isGivenUp(Setting setting, Command command, DrillProgress progress) {
    Drill drill = progress.drill();
    ConsoleState now = progress.left().state();
    boolean mayShed = progress.left().isOverloaded() || drill.asksFor(Standard.Level.class);
    return !setting.isBack(progress.left().start(), now, drill)
        && !drill.expects(CommandNames.of(command))
        && !drill.asksFor(command)
        && !(mayShed && setting.sheds(now));
  }
}
