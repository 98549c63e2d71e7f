package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that the cause was named, and not guessed. */
final class CauseCheck {
  /** For each kind of malfunction. One more would try half of the choices. */
  static final int MISSES_ALLOWED = 2;

  private CauseCheck() {}

  static Finding of(DrillProgress progress) {
    return of(progress, task -> ScoreCalculator.isScored(task, progress));
  }

  private static Finding of(DrillProgress progress, Predicate<TaskState> isAsked) {
    Finding removal = progress.response().missteps().removalOnGuess();
    if (removal != null) {
      return removal;
    }
    long misses = progress.response().diagnoses().stream().filter(Diagnosis::isMiss).count();
    if (misses > MISSES_ALLOWED * countKinds(progress)
        || progress.malfunctions().stream().anyMatch(each -> isLastOfFamily(each, progress))) {
      return Finding.failed(ChecklistMsg.GUESSED, misses);
    }
    List<TaskState> unanswered =
        questions(progress)
            .filter(isAsked)
            .filter(task -> !TaskEvaluator.isAnswered(task, progress))
            .toList();
    if (unanswered.isEmpty()) {
      return Finding.met(ChecklistMsg.NAMED, misses);
    }
    if (unanswered.stream()
        .anyMatch(
            task -> task.stage().isOver() && task.task().standard() instanceof Standard.KeyNames)) {
      return Finding.failed(ChecklistMsg.NOT_NAMED);
    }
    return Finding.open(
        hasRightAnswer(progress) ? ChecklistMsg.PARTLY_NAMED : ChecklistMsg.NOT_NAMED);
  }

  /**
   * Whether all similar kinds were tried at its place before it was named, so that nothing was told
   * apart.
   */
  private static boolean isLastOfFamily(StartedMalfunction malfunction, DrillProgress progress) {
    Long named = malfunction.diagnosedMicros();
    List<String> tried =
        progress.response().diagnoses().stream()
            .filter(each -> each.isMiss() && malfunction.nodes().containsAll(each.nodes()))
            .filter(each -> named == null || each.atMicros() <= named)
            .map(Diagnosis::malfunction)
            .toList();
    MalfunctionKind actual =
        malfunction.kind().isDeath() ? MalfunctionKind.NODE_KILLED : malfunction.kind();
    List<String> others =
        Stream.of(MalfunctionKind.values())
            .filter(
                kind -> kind != actual && kind.family() == actual.family() && kind.isUsualChoice())
            .map(MalfunctionKind::word)
            .toList();
    return others.size() >= MISSES_ALLOWED && tried.containsAll(others);
  }

  /** A question that is still to come would announce another fault. */
  static Finding seenByTrainee(DrillProgress progress) {
    Finding finding = of(progress, task -> task.stage() != TaskState.Stage.WAITING);
    return finding.state() == Checklist.State.FAILED || hasRightAnswer(progress)
        ? finding
        : Finding.open(
            progress.response().diagnoses().stream().anyMatch(Diagnosis::isMiss)
                ? ChecklistMsg.DO_NOT_GUESS
                : ChecklistMsg.FIRST_ANSWER);
  }

  private static boolean hasRightAnswer(DrillProgress progress) {
    return progress.response().diagnoses().stream().anyMatch(Diagnosis::right)
        || questions(progress).anyMatch(TaskState::isCompleted);
  }

  private static Stream<TaskState> questions(DrillProgress progress) {
    return progress.tasks().stream().filter(task -> task.task().standard().asksForCause());
  }

  /** An instructor may add malfunctions. */
  private static long countKinds(DrillProgress progress) {
    return Stream.concat(
            progress.drill().selectMalfunctions(progress.seed()).stream().map(Malfunction::kind),
            progress.malfunctions().stream().map(StartedMalfunction::kind))
        .distinct()
        .count();
  }
}
