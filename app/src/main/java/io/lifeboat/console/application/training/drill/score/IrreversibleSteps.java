package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.command.PlayOutcome.Irreversible;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** An irreversible step fails a drill if the good play needed none, or lost far less. */
final class IrreversibleSteps {
  private static final KeysByName<Irreversible> NEEDLESS =
      KeysByName.of(Irreversible.class, HarmMsg.class, "needless-*");

  private IrreversibleSteps() {}

  /** The steps that were not refused, oldest first. */
  static List<HarmTracker.Step> taken(DrillProgress progress) {
    return progress.harm().steps().stream()
        .filter(step -> actionOf(step, progress).allMatch(TraineeAction::isChange))
        .toList();
  }

  /** Empty without a good play. */
  static Optional<Finding> findNeedless(DrillProgress progress) {
    ReferencePlays references = progress.references();
    if (references == null) {
      return Optional.empty();
    }
    PlayOutcome good = references.good();
    List<Irreversible> needed = new ArrayList<>(good.irreversible());
    long goodLoss = Objects.requireNonNullElse(good.writesUndone(), 0L);
    long needlessLoss = 0;
    for (HarmTracker.Step step : taken(progress)) {
      // Another restore is judged by what it loses. Every other step gives up more members.
      boolean isNeeded =
          step.kind() == Irreversible.RESTORE
              ? needed.contains(step.kind())
              : needed.remove(step.kind());
      needlessLoss += step.needlessLoss();
      if (!isNeeded) {
        return failure(
            NEEDLESS.text(step.kind(), Objects.<Object>requireNonNullElse(step.node(), "")),
            step,
            progress);
      }
      if (needlessLoss > Math.max(goodLoss, Harms.toleratedWrites(progress))) {
        HarmMsg why = step.kind() == Irreversible.RESTORE ? HarmMsg.REOPENED : HarmMsg.LOST_MORE;
        long lost = Objects.requireNonNullElse(PlayOutcomes.writesUndone(progress), needlessLoss);
        return failure(Text.of(why, lost, goodLoss), step, progress);
      }
    }
    return Optional.empty();
  }

  private static Optional<Finding> failure(
      Text reason, HarmTracker.Step step, DrillProgress progress) {
    return Optional.of(
        new Finding(Checklist.State.FAILED, reason).causedBy(actionOf(step, progress).toList()));
  }

  private static Stream<TraineeAction> actionOf(HarmTracker.Step step, DrillProgress progress) {
    return progress.response().actions().stream().filter(each -> each.id().equals(step.action()));
  }
}
