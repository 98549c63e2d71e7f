package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;

/** The instructor's tab, with a section each for the trainee, the exercise and checkpoints. */
public final class InstructorPanel extends BorderPane {
  private final InstructorController instructor;
  private final I18n i18n;
  private final Label note = Labels.wrapping("drill-state");
  private final TraineeControlsView trainee;
  private final ExerciseControlsView exercise;
  private final CheckpointsView checkpoints;

  /**
   * @param choosing opens the list of drills
   * @param editing opens the drill editor with the given text
   */
  public InstructorPanel(
      InstructorController instructor,
      DrillController drills,
      I18n i18n,
      Runnable choosing,
      Consumer<String> editing) {
    this.instructor = instructor;

    this.i18n = i18n;
    setId("instructor");
    getStyleClass().add("drill-panel");
    setMinSize(280, 150);
    note.setId("instructor-note");
    trainee = new TraineeControlsView(instructor, i18n);
    exercise = new ExerciseControlsView(instructor, drills, i18n, choosing, editing);
    checkpoints = new CheckpointsView(instructor, i18n, this::refresh);
    setCenter(
        LiveScrollPane.vertical(
            Boxes.column(
                "drill-content",
                Labels.bound(i18n.bind(InstructorMsg.TAB), "panel-heading"),
                Labels.bound(i18n.bind(InstructorMsg.ABOUT), "muted"),
                note,
                trainee,
                exercise,
                checkpoints)));
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    refresh();
  }

  /** Updates the panel several times a second while it is visible. */
  public void show() {
    instructor.refresh();
    refresh();
  }

  private void refresh() {
    Labels.showOrHide(note, i18n, instructor.statusMessage());
    trainee.refresh();
    exercise.refresh();
    checkpoints.refresh();
  }
}
