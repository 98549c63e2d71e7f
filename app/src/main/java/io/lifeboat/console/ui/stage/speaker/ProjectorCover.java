package io.lifeboat.console.ui.stage.speaker;

import javafx.stage.Stage;
import javafx.util.Subscription;

/**
 * Keeps a full-screen stage above other windows while the speaker works on another screen. On
 * Windows, JavaFX puts a full screen behind all windows when it loses the focus, and reports the
 * loss afterwards ({@code WM_ACTIVATE} in {@code GlassWindow.cpp}).
 */
final class ProjectorCover {
  /** There, a full screen has a separate desktop, which no other window covers. */
  private static final boolean IS_MAC = System.getProperty("os.name", "").startsWith("Mac");

  private final Stage stage;
  private Subscription changes = Subscription.EMPTY;

  ProjectorCover(Stage stage) {
    this.stage = stage;
  }

  void setEnabled(boolean on) {
    changes.unsubscribe();
    changes = Subscription.EMPTY;
    stage.setAlwaysOnTop(false);
    if (on && !IS_MAC) {
      changes =
          Subscription.combine(
              stage.focusedProperty().subscribe((_, _) -> raise()),
              stage.fullScreenProperty().subscribe(_ -> raise()));
    }
  }

  /** Unlike {@code toFront}, this does not take the focus. */
  private void raise() {
    // JavaFX passes only a change on to the system.
    stage.setAlwaysOnTop(false);
    stage.setAlwaysOnTop(stage.isFullScreen());
  }
}
