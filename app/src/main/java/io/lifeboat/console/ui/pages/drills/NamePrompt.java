package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Asks once for the trainee's name, and afterwards says that it is recorded. */
final class NamePrompt extends VBox {
  private final DrillController drills;
  private final I18n i18n;
  private final TextField name = new TextField();
  private final ActionButton use;
  private final ActionButton none;
  private final VBox question;
  private final Label recorded = Labels.wrapping("muted");

  NamePrompt(DrillController drills, I18n i18n) {
    this.drills = drills;
    this.i18n = i18n;
    name.setId("drill-ask-name");
    name.accessibleTextProperty().bind(i18n.bind(ClassMsg.NAME_QUESTION));
    name.setOnAction(e -> drills.answerName(name.getText()));
    use = new ActionButton("drill-use-name", () -> drills.answerName(name.getText()));
    none = new ActionButton("drill-no-name", () -> drills.answerName(""));
    FlowPane buttons = Boxes.flow("drill-tools", use, none);
    question =
        Boxes.column(
            "drill-task",
            Labels.bound(i18n.bind(ClassMsg.NAME_QUESTION), "drill-state"),
            name,
            Labels.bound(i18n.bind(ClassMsg.NAME_KEPT), "muted"),
            buttons);
    // A name counts without its button too, such as when the user goes on to start the drill.
    question
        .focusWithinProperty()
        .addListener((o, was, is) -> {
          if (!is && drills.needsName() && !name.getText().isBlank()) {
            drills.answerName(name.getText());
          }
        });
    recorded.setId("drill-recorded-name");
    getChildren().addAll(question, recorded);
  }

  /**
   * @param plays whether the user takes part in a drill
   */
  void show(boolean plays) {
    boolean named = !drills.recordedName().isEmpty();
    Labels.setShown(this, plays && (named || drills.needsName()));
    Labels.setShown(question, drills.needsName());
    Labels.setShown(recorded, named);
    recorded.setText(i18n.text(ClassMsg.NAME_RECORDED, drills.recordedName()));
    use.show(i18n, ClassMsg.NAME_USE, ClassMsg.NAME_KEPT, !name.getText().isBlank());
    none.show(i18n, ClassMsg.NAME_NONE, ClassMsg.NAME_NONE_MEANS, true);
  }
}
