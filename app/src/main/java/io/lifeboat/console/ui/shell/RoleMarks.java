package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.shell.frame.NavigationRail;
import io.lifeboat.console.ui.shell.replay.NotLiveBanner;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.status.StatusBand;
import javafx.beans.value.ObservableValue;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/**
 * What tells the kinds of window apart at a glance: title, badge, banner and heading of the rail.
 */
final class RoleMarks {
  private RoleMarks() {}

  static String title(WindowRole role, I18n i18n) {
    return switch (role) {
      case WindowRole.Operator _, WindowRole.Trainee _ -> "Lifeboat";
      case WindowRole.TeamMember _ -> i18n.text(InstructorMsg.TITLE_TRAINEE);
      case WindowRole.Instructor _ -> i18n.text(InstructorMsg.TITLE);
      case WindowRole.Viewer(_, RecordingOrigin origin) ->
          i18n.text(origin.trainee() ? ReplayMsg.TITLE_TRAINEE : ReplayMsg.TITLE, origin.name());
    };
  }

  static void apply(
      WindowRole role,
      StatusBand band,
      NavigationRail rail,
      WindowBody body,
      ObservableValue<Boolean> isSimulated,
      I18n i18n) {
    switch (role) {
      case WindowRole.Operator _, WindowRole.Trainee _ -> {}
      case WindowRole.TeamMember _ ->
          band.showRoleBadge(
              "trainee-mark", InstructorMsg.MARK_TRAINEE, MaterialDesignA.ACCOUNT_SCHOOL_OUTLINE);
      case WindowRole.Instructor _ ->
          band.showRoleBadge("instructor-mark", InstructorMsg.MARK, MaterialDesignE.EYE_OUTLINE);
      case WindowRole.Viewer(_, RecordingOrigin origin) -> {
        body.markNotLive(new NotLiveBanner(origin, isSimulated, i18n));
        rail.showHeading(origin.trainee() ? FrameMsg.SECTION_TRAINEE : FrameMsg.SECTION_RECORDED);
        band.hideFreeze();
      }
    }
  }

  /** Why the user of this window cannot have a cluster of processes. */
  static DeploymentMsg whyNoProcesses(WindowRole role) {
    return switch (role) {
      case WindowRole.Operator _ -> DeploymentMsg.HOSTS_NOT_YOURS;
      case WindowRole.Viewer _ -> DeploymentMsg.HOSTS_RECORDED;
      case WindowRole.Trainee _, WindowRole.TeamMember _, WindowRole.Instructor _ ->
          DeploymentMsg.HOSTS_IN_DRILL;
    };
  }
}
