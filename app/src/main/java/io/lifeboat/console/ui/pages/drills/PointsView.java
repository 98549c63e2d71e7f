package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** Every line of a score with its reason, and with the feedback on its task. */
final class PointsView extends GridPane {
  private final I18n i18n;

  PointsView(I18n i18n) {
    this.i18n = i18n;
    setId("debrief-score");
    getStyleClass().add("debrief-score");
  }

  void show(Debrief debrief) {
    getChildren().clear();
    for (DrillScore.Line line : debrief.score().lines()) {
      Label points =
          Labels.of(
              i18n.text(
                  line.of() == 0 ? DrillMsg.POINTS : DrillMsg.POINTS_OF,
                  i18n.number((double) line.points(), 0),
                  line.of()),
              "figure-value");
      points.setMinWidth(USE_PREF_SIZE);
      setValignment(points, VPos.TOP);
      addRow(getRowCount(), points, describe(line, debrief));
    }
  }

  private Node describe(DrillScore.Line line, Debrief debrief) {
    Drill drill = debrief.drill();
    DrillTask task =
        drill.tasks().stream()
            .filter(each -> line.kind() == DrillScore.Kind.TASK && each.id().equals(line.subject()))
            .findFirst()
            .orElse(null);
    String title =
        task == null
            ? i18n.text(DrillFormatter.lineTitle(line, drill))
            : DrillFormatter.taskNumber(drill, task.id())
                + ". "
                + task.cue().words().in(i18n.language());
    VBox words = new VBox(Labels.of(title, "drill-cue"));
    if (task != null) {
      words.setId("debrief-task-" + task.id());
      debrief.tasks().stream()
          .filter(state -> state.task().id().equals(task.id()) && state.stage().isOver())
          .forEach(state -> words.getChildren().add(feedbackOn(state)));
    }
    Stream.of(line.why().capitalised(), task == null ? null : debrief.figures().get(task.id()))
        .filter(Objects::nonNull)
        .forEach(note -> words.getChildren().add(Labels.of(i18n.text(note), "muted")));
    return words;
  }

  private Label feedbackOn(TaskState state) {
    return state.isCompleted()
        ? Labels.of(i18n.text(DrillMsg.TASK_DONE, state.task().met()), "drill-right")
        : Labels.of(i18n.text(DrillMsg.TASK_MISSED, state.task().notMet()), "drill-wrong");
  }
}
