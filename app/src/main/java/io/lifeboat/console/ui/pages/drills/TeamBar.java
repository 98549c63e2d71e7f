package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/** Shows a trainee who shares the cluster, or that the exercise is out of reach. */
public final class TeamBar extends HBox {
  private final I18n i18n;
  private final Label state = Labels.plain("drill-state");
  private final Label members = new Label();
  private final Tooltip allMembers = Tooltips.wrapping(520);
  private ExerciseStatus status = ExerciseStatus.of(ExerciseStatus.Phase.RUNNING);

  public TeamBar(I18n i18n) {
    this.i18n = i18n;
    setId("team-bar");
    setMinWidth(0);
    state.setId("team-state");
    members.setId("team-members");
    members.setPrefWidth(0);
    members.setTooltip(allMembers);
    Boxes.stretched(members);
    getChildren().addAll(state, members);
    i18n.languageProperty().subscribe(() -> show(status));
  }

  public void show(ExerciseStatus next) {
    status = next;
    List<Object> names =
        next.team().stream()
            .<Object>map(
                name -> name.equals(next.you()) ? Text.of(InstructorMsg.TEAM_YOU, name) : name)
            .toList();
    InstructorMsg words =
        switch (next.phase()) {
          case ENDED -> InstructorMsg.ENDED;
          case DISCONNECTED_AFTER_DRILL -> InstructorMsg.LOST_AFTER_DRILL;
          default -> names.isEmpty() ? null : InstructorMsg.TEAM_SHARED;
        };
    state.setText(words == null ? "" : i18n.text(words));
    members.setText(names.isEmpty() ? "" : i18n.text(InstructorMsg.TEAM_MEMBERS, names));
    allMembers.setText(members.getText());
    Labels.setShown(this, words != null);
  }
}
