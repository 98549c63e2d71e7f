package com.sun.glass.ui;

import com.sun.glass.events.WindowEvent;
import javafx.stage.Stage;

/**
 * The headless platform never takes the focus from a window, and sends keys to the newest one that
 * has it. Relies on internals of JavaFX: check again at each JavaFX update.
 */
public final class HeadlessFocus {
  private HeadlessFocus() {}

  /** Leaves the focus to this window alone, as a click does on a real desktop. */
  public static void giveTo(Stage stage) {
    for (Window window : Window.getWindows()) {
      window.notifyFocus(
          stage.getTitle().equals(window.getTitle())
              ? WindowEvent.FOCUS_GAINED
              : WindowEvent.FOCUS_LOST);
    }
  }
}
