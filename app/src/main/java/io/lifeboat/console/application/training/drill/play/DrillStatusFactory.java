package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillStatus.Phase;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides what a trainee may see of a drill. It is confined to the drill's thread. */
final class DrillStatusFactory {
  private final Drill drill;
  private final long seed;
  private final List<MalfunctionKind> drawnKinds;
  private Set<MalfunctionKind> choicesFor = Set.of();
  private List<MalfunctionKind> choices = List.of();

  /** What only the session knows. */
  record Run(
      Phase phase,
      @Nullable Text obstacle,
      @Nullable DrillScore score,
      int comparedPercent,
      boolean awaitsChecklist) {}

  DrillStatusFactory(Drill drill, long seed) {
    this.drill = drill;
    this.seed = seed;
    this.drawnKinds = drill.selectMalfunctions(seed).stream().map(Malfunction::kind).toList();
  }

  /**
   * @param seen the state without what is hidden from the trainee
   */
  DrillStatus create(ConsoleState seen, @Nullable DrillProgress progress, long now, Run run) {
    Phase shown = run.phase;
    DrillScore score = run.score;
    boolean isStopped =
        progress != null && (progress.end() != null || progress.time().holds().isHeld());
    return new DrillStatus(
        drill.id(),
        seed,
        drill.grade(),
        shown == Phase.OVER && !drill.isOnCall() ? drill.title() : drill.titleWhilePlayed(),
        story(seen),
        drill.limits().timeMs(),
        drill.passPercent(),
        shown,
        workplace(progress, shown),
        progress != null && isStopped ? progress.time().nowMicros() : now,
        progress == null ? null : (Long) progress.time().begunMicros(),
        progress == null ? null : (Long) progress.time().deadlineMicros(),
        progress == null
            ? List.of()
            : progress.tasks().stream().filter(DrillStatusFactory::isKnown).toList(),
        progress == null ? Checklist.EMPTY : visibleChecklist(seen, progress, shown),
        progress == null ? List.of() : progress.response().diagnoses(),
        progress == null || workplace(progress, shown) == Workplace.TERMINAL_ONLY
            ? Outstanding.NOTHING
            : Outstanding.seenBy(seen, progress, run.awaitsChecklist),
        seen.members().all().stream().sorted().toList(),
        !drill.needsTerminal() || drill.asksForDiagnosis() || drill.isPlannedChange()
            ? choices(progress)
            : List.of(),
        progress != null && progress.isVoid()
            ? DrillFormatter.endReason(progress.end())
            : run.obstacle,
        progress == null ? null : progress.end(),
        score == null ? 0 : score.points(),
        run.comparedPercent,
        shown == Phase.OVER ? score : null);
  }

  private List<MalfunctionKind> choices(@Nullable DrillProgress progress) {
    // An instructor may add malfunctions of other kinds.
    Set<MalfunctionKind> kinds = EnumSet.noneOf(MalfunctionKind.class);
    kinds.addAll(drawnKinds);
    if (progress != null) {
      progress.malfunctions().forEach(each -> kinds.add(each.kind()));
    }
    if (!kinds.equals(choicesFor) || choices.isEmpty()) {
      choicesFor = kinds;
      choices = DiagnosisChoices.forDrill(drill, kinds, seed);
    }
    return choices;
  }

  private BilingualText story(ConsoleState state) {
    List<Text> advice = DrillFormatter.upgradeAdvice(drill, state);
    Text story = Text.of(DrillMsg.TASK_LINE, drill.story());
    return advice.isEmpty()
        ? drill.story()
        : BilingualText.of(advice.stream().reduce(story, Wording::joinSentences));
  }

  private Checklist visibleChecklist(ConsoleState seen, DrillProgress progress, Phase shown) {
    if (shown == Phase.OVER) {
      return Checklist.of(progress);
    }
    return workplace(progress, shown) == Workplace.TERMINAL_ONLY
        ? Checklist.unseen(progress)
        : Checklist.seenBy(seen, progress);
  }

  private Workplace workplace(@Nullable DrillProgress progress, Phase shown) {
    Stream<DrillTask> open =
        progress == null
            ? drill.tasks().stream()
            : progress.tasks().stream().filter(task -> !task.stage().isOver()).map(TaskState::task);
    if (!drill.needsTerminal() || shown == Phase.OVER || shown == Phase.FAILED) {
      return Workplace.CONSOLE;
    }
    return open.anyMatch(task -> task.standard() instanceof Standard.KeyNames)
        ? Workplace.TERMINAL_ONLY
        : Workplace.TERMINAL;
  }

  private static boolean isKnown(TaskState task) {
    return task.stage() != Stage.WAITING || task.task().standard() instanceof Standard.Standing;
  }
}
