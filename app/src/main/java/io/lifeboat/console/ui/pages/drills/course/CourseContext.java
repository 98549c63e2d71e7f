package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of the catalogue share.
 *
 * @param onDebrief shows the debrief of an attempt
 */
record CourseContext(
    DrillController drills,
    I18n i18n,
    DetailLayer details,
    BiConsumer<Attempt, Debrief> onDebrief) {
  private static final double MS_PER_MINUTE = 60_000;

  static double minutesOf(Drill drill) {
    return drill.limits().timeMs() / MS_PER_MINUTE;
  }

  /** Why no drill can start now, or null. */
  @Nullable Text startObstacle() {
    return drills.isRunning() ? Text.of(DrillMsg.START_RUNNING) : null;
  }

  /** Labels a button that starts a drill, and disables it if there is an obstacle. */
  void showStart(ActionButton button, MessageKey name, MessageKey help, @Nullable Text obstacle) {
    Text reason = obstacle == null ? startObstacle() : obstacle;
    button.show(
        i18n.text(name), i18n.text(reason == null ? Text.of(help) : reason), reason == null);
  }

  /** Starts the drill with a new seed that this machine can play. */
  void start(Drill drill) {
    drills.choose(drill, DrillCluster.runnableSeed(drill, DrillController.randomSeed()));
  }
}
