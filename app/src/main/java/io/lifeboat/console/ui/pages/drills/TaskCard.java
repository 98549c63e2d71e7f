package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** One task with its points, time limit and hints. */
final class TaskCard extends VBox {
  private static final PseudoClass OPEN = PseudoClass.getPseudoClass("open");
  private static final PseudoClass LATE = PseudoClass.getPseudoClass("late");

  private final I18n i18n;
  private final Label cue = Labels.wrapping("drill-cue");
  private final Tooltip requirement = new Tooltip();
  private final Label stage = Labels.wrapping("drill-stage");
  private final Label missing = Labels.wrapping("drill-stage");
  private final VBox hints = new VBox();
  private final ActionButton hint;
  private final Confirmation confirmation;
  private int hintCost;

  TaskCard(String id, DrillController drills, I18n i18n) {
    this.i18n = i18n;
    setId("drill-task-" + id);
    getStyleClass().add("drill-task");
    stage.setId("drill-stage-" + id);
    missing.setId("drill-missing-" + id);
    confirmation = new Confirmation("drill-hint-" + id, i18n);
    hint = new ActionButton("drill-hint-" + id, () -> askForHint(() -> drills.takeHint(id)));
    confirmation.setOnClose(() -> Labels.setShown(hint, true));
    cue.setTooltip(requirement);
    getChildren().addAll(cue, missing, stage, hints, hint, confirmation);
  }

  private void askForHint(Runnable take) {
    confirmation.ask(
        Text.of(DrillMsg.HINT_MEANS, hintCost), Text.of(DrillMsg.HINT_PAY, hintCost), take);
    Labels.setShown(hint, false);
  }

  void show(TaskState task, @Nullable Text lack, long nowMicros, boolean running) {
    Labels.showOrHide(missing, i18n, lack == null ? null : Text.of(DrillMsg.MISSING, lack));
    cue.setText(task.task().cue().words().in(i18n.language()));
    requirement.setText(i18n.text(DrillFormatter.requirement(task.task())));
    setAccessibleHelp(requirement.getText());
    stage.setText(i18n.text(ProgressFormatter.describeTask(task, nowMicros)));
    Long due = task.dueMicros();
    pseudoClassStateChanged(OPEN, task.stage() == Stage.OPEN && due != null);
    pseudoClassStateChanged(LATE, task.stage() == Stage.OPEN && due != null && nowMicros > due);
    List<DrillTask.Hint> all = task.task().hints();
    List<String> read =
        all.stream().limit(task.hints()).map(each -> each.words().in(i18n.language())).toList();
    if (hints.getChildren().size() != read.size()) {
      hints.getChildren().setAll(read.stream().map(each -> Labels.of(each, "drill-hint")).toList());
    }
    boolean more = running && task.stage() == Stage.OPEN && task.hints() < all.size();
    if (more) {
      hintCost = all.get(task.hints()).cost();
      hint.show(i18n.text(DrillMsg.HINT, hintCost), i18n.text(DrillMsg.HINT_MEANS, hintCost), true);
    } else {
      confirmation.close();
    }
    Labels.setShown(hint, more && !confirmation.isVisible());
    setAccessibleText(String.join(" ", cue.getText(), missing.getText(), stage.getText()));
  }
}
