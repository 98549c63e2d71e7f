package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.play.DrillClock;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Optional;
import javafx.scene.layout.StackPane;

/** Pauses the clock of a trainee who is on call alone. It is hidden for all others. */
final class PauseButton extends StackPane {

  private final DrillController drills;
  private final I18n i18n;
  private final ActionButton button;

  PauseButton(DrillController drills, I18n i18n) {
    this.drills = drills;
    this.i18n = i18n;
    button =
        new ActionButton(
            "drill-pause", () -> drills.pausableClock().ifPresent(DrillClock::togglePause));
    setMinWidth(USE_PREF_SIZE);
    getChildren().add(button);
  }

  void show() {
    Optional<DrillClock> clock = drills.pausableClock();
    Labels.setShown(this, clock.isPresent());
    if (clock.filter(DrillClock::isPaused).isPresent()) {
      button.show(i18n, OnCallMsg.RESUME, OnCallMsg.RESUME_MEANS, true);
    } else {
      button.show(i18n, OnCallMsg.PAUSE, OnCallMsg.PAUSE_MEANS, true);
    }
  }
}
