package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Who trains, and the instructor's buttons that show and pause the trainee's window. */
final class TraineeControlsView extends VBox {
  private final InstructorController instructor;
  private final I18n i18n;
  private final Label trainee = Labels.wrapping();
  private final Label team = Labels.wrapping("drill-state");
  private final Label shared;
  private final ActionButton show;
  private final ActionButton hold;

  TraineeControlsView(InstructorController instructor, I18n i18n) {
    this.instructor = instructor;
    this.i18n = i18n;
    trainee.setId("instructor-trainee");
    team.setId("instructor-team");
    shared = Labels.bound(i18n.bind(InstructorMsg.TEAM_SHARED), "muted");
    show = new ActionButton("instructor-show", instructor::showTrainee);
    hold = new ActionButton("instructor-hold", this::togglePause);
    getStyleClass().add("instructor-section");
    getChildren()
        .addAll(
            Labels.bound(i18n.bind(InstructorMsg.TRAINEE), "column-head"),
            team,
            shared,
            trainee,
            Boxes.flow("drill-tools", show, hold));
  }

  private void togglePause() {
    instructor.hold(!instructor.isTraineePaused());
    refresh();
  }

  void refresh() {
    List<String> names = instructor.team();
    team.setText(
        names.isEmpty()
            ? i18n.text(InstructorMsg.TEAM_NOBODY)
            : i18n.text(InstructorMsg.TEAM_MEMBERS, names));
    Labels.setShown(shared, names.size() > 1);
    boolean open = instructor.isTraineeShown();
    trainee.setText(i18n.text(open ? InstructorMsg.TRAINEE_SHOWN : InstructorMsg.TRAINEE_HIDDEN));
    show.show(i18n, InstructorMsg.SHOW_TRAINEE, InstructorMsg.SHOW_TRAINEE_MEANS, true);
    boolean held = instructor.isTraineePaused();
    hold.show(
        i18n,
        held ? InstructorMsg.GO_ON : InstructorMsg.HOLD,
        held ? InstructorMsg.GO_ON_MEANS : InstructorMsg.HOLD_MEANS,
        true);
  }
}
