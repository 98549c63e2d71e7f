package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** What is being practised, and the instructor's buttons that change, export or end it. */
final class ExerciseControlsView extends VBox {
  private static final String DRAFT = "my-drill";

  private final InstructorController instructor;
  private final DrillController drills;
  private final I18n i18n;
  private final Label exercise = Labels.wrapping();
  private final ActionButton choose;
  private final ActionButton make;
  private final ActionButton leave;

  ExerciseControlsView(
      InstructorController instructor,
      DrillController drills,
      I18n i18n,
      Runnable choosing,
      Consumer<String> editing) {
    this.instructor = instructor;
    this.drills = drills;
    this.i18n = i18n;
    exercise.setId("instructor-exercise");
    choose = new ActionButton("instructor-choose", choosing);
    make = new ActionButton("instructor-make", () -> instructor.draftDrill(DRAFT, editing));
    Confirmation leaveQuestion = new Confirmation("instructor-leave", i18n);
    leave =
        new ActionButton(
            "instructor-leave",
            () ->
                leaveQuestion.ask(
                    Text.of(InstructorMsg.LEAVE_ASK),
                    InstructorMsg.LEAVE_REALLY,
                    instructor::leave));
    getStyleClass().add("instructor-section");
    getChildren()
        .addAll(
            Labels.bound(i18n.bind(InstructorMsg.EXERCISE), "column-head"),
            exercise,
            Boxes.flow("drill-tools", choose, make, leave),
            leaveQuestion);
  }

  void refresh() {
    DrillStatus drill = drills.status();
    exercise.setText(
        drill == null
            ? i18n.text(InstructorMsg.EXERCISE_FREE)
            : i18n.text(
                InstructorMsg.EXERCISE_DRILL,
                drill.title().in(i18n.language()),
                String.valueOf(drill.seed())));
    choose.show(i18n, InstructorMsg.EXERCISE_CHOOSE, InstructorMsg.EXERCISE_CHOOSE_MEANS, true);
    boolean recorded = instructor.isRecorded();
    make.show(
        i18n,
        InstructorMsg.MAKE_DRILL,
        recorded ? InstructorMsg.MAKE_DRILL_MEANS : InstructorMsg.NOTE_NOT_RECORDED,
        recorded);
    leave.show(i18n, InstructorMsg.LEAVE, InstructorMsg.LEAVE_MEANS, true);
  }
}
