package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.ui.kit.fx.FxThread;

/** Connects a trainee's window to an exercise on another machine. */
final class JoinedWindow {
  private JoinedWindow() {}

  /**
   * @param rejoin replaces the window's content with a new connection
   */
  static void connect(
      JoinedExercise joined, CompositionRoot console, DrillController drills, Runnable rejoin) {
    joined.setOnStatus(status -> FxThread.later(() -> console.window().showExercise(status)));
    joined.debrief().thenAcceptAsync(drills::show, FxThread::later);
    joined.rejoinable().thenRunAsync(rejoin, FxThread::later);
  }
}
