package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** One task with its points, time limit and hints. Unless it is current, it folds to a line. */
final class TaskCard extends VBox {
  private static final PseudoClass OPEN = PseudoClass.getPseudoClass("open");
  private static final PseudoClass LATE = PseudoClass.getPseudoClass("late");

  private final I18n i18n;
  private final FoldLine summary;
  private final VBox body;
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
    summary = new FoldLine("drill-summary-" + id);
    summary.setTooltip(Tooltips.bound(summary.textProperty()));
    stage.setId("drill-stage-" + id);
    missing.setId("drill-missing-" + id);
    confirmation = new Confirmation("drill-hint-" + id, i18n);
    hint =
        new ActionButton("drill-hint-" + id, () -> askForHint(() -> drills.takeHint(id)), "small");
    confirmation.setOnClose(() -> Labels.setShown(hint, true));
    cue.setTooltip(requirement);
    HBox foot = Boxes.centredRow(6, Boxes.stretched(stage), Boxes.uncut(hint));
    body = Boxes.column("drill-task", cue, missing, hints, foot, confirmation);
    getChildren().addAll(summary, body);
  }

  private void askForHint(Runnable take) {
    confirmation.ask(
        Text.of(DrillMsg.HINT_MEANS, hintCost), Text.of(DrillMsg.HINT_PAY, hintCost), take);
    Labels.setShown(hint, false);
  }

  /**
   * Updates the card.
   *
   * @param mayWrap whether there is room for a summary of several lines
   */
  void show(TaskState task, DrillStatus status, boolean running, boolean mayWrap) {
    Text lack = status.outstanding().byTask().get(task.task().id());
    long nowMicros = status.nowMicros();
    boolean isCurrent = status.currentTasks().contains(task);
    Labels.showOrHide(missing, i18n, lack == null ? null : Text.of(DrillMsg.MISSING, lack));
    cue.setText(task.task().cue().words().in(i18n.language()));
    requirement.setText(i18n.text(DrillFormatter.requirement(task.task())));
    setAccessibleHelp(requirement.getText());
    stage.setText(i18n.text(ProgressFormatter.describeTask(task, nowMicros)));
    Long due = task.dueMicros();
    body.pseudoClassStateChanged(OPEN, isCurrent);
    body.pseudoClassStateChanged(LATE, isCurrent && due != null && nowMicros > due);
    showSummary(task, isCurrent, mayWrap);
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

  private void showSummary(TaskState task, boolean isCurrent, boolean mayWrap) {
    summary.setText(
        task.isCompleted()
            ? stage.getText()
            : task.stage() == Stage.MISSED
                ? i18n.text(DrillMsg.SUMMARY_MISSED, cue.getText())
                : cue.getText());
    summary.setWrapText(mayWrap || summary.isSelected());
    Labels.setTroubled(summary, task.stage() == Stage.MISSED);
    Labels.setShown(summary, !isCurrent);
    Labels.setShown(body, isCurrent || summary.isSelected());
    // The body does not repeat what the summary says.
    Labels.setShown(cue, isCurrent || task.isCompleted());
    Labels.setShown(stage, !task.isCompleted());
  }
}
