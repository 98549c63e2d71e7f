package io.lifeboat.console.bootstrap;

import javafx.stage.Stage;

/** Observes a console from its start. */
interface ConsoleObserver {
  ConsoleObserver NONE = (console, stage, quit) -> {};

  /**
   * Called on the JavaFX thread when the window is shown, before its first frame.
   *
   * @param quit closes the console as its user would
   */
  void onOpened(CompositionRoot console, Stage stage, Runnable quit);
}
