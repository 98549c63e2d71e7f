package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** The trainee's name, and all results under that name. */
final class TraineeDetail extends VBox {
  static final String NAME = "drill-name";

  private final CourseContext course;
  private final DrillController drills;
  private final TextField name = new TextField();
  private final Label completed = Labels.wrapping("muted");
  private final ProgressChart chart;
  private final VBox attempts = new VBox();

  TraineeDetail(CourseContext course, Appearance appearance) {
    this.course = course;
    drills = course.drills();
    I18n i18n = course.i18n();
    name.setId(NAME);
    name.setPrefColumnCount(20);
    Inputs.setPrompt(name, i18n.bind(DrillMsg.NAME));
    name.textProperty()
        .addListener((_, _, typed) -> {
          if (!isNameShown()) {
            drills.setName(typed);
          }
        });
    name.setOnAction(_ -> course.details().close());
    name.focusedProperty()
        .addListener((_, _, isFocused) -> {
          // Another program may take the focus in the middle of a name.
          if (!isFocused && (getScene() == null || !name.equals(getScene().getFocusOwner()))) {
            drills.confirmName();
          }
        });
    completed.setId("drill-completed");
    chart = new ProgressChart(i18n, appearance);
    VBox scores =
        Boxes.column(
            "course-section",
            Labels.bound(i18n.bind(DrillMsg.PROGRESS), "drill-state"),
            chart,
            completed);
    getStyleClass().add("course-detail-body");
    getChildren()
        .addAll(
            Boxes.column(
                "course-section",
                Boxes.centredRow(
                    8, Labels.line(i18n.bind(ResultMsg.COLUMN_NAME), "drill-state"), name),
                Labels.bound(i18n.bind(CourseMsg.TRAINEE_ABOUT), "muted")),
            scores,
            attempts);
  }

  private boolean isNameShown() {
    return TraineeName.clean(name.getText()).equals(drills.name());
  }

  /** Keeps the field, because the results change while a name is typed. */
  Node refreshed() {
    // A drill and a class ask for the name too.
    if (!isNameShown()) {
      name.setText(drills.name());
    }
    long passed = drills.entries().stream().filter(DrillController.ListEntry::isPassed).count();
    completed.setText(course.i18n().text(DrillMsg.COMPLETED, passed, drills.entries().size()));
    chart.show(drills.results().done());
    attempts.getChildren().setAll(AttemptRow.listOf(course, drills.results().done(), true));
    return this;
  }
}
