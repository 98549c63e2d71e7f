package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.ui.kit.fx.Carets;
import io.lifeboat.console.ui.kit.keys.KeyForwarding;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;

/**
 * Gives a window one scene for all its clusters, because JavaFX leaves the full screen when the
 * scene changes. Content listens on its root and never on the scene, so it leaves nothing behind.
 */
public final class WindowScene {
  private WindowScene() {}

  /** Replaces the window's content. */
  public static void setRoot(Stage window, Parent root) {
    if (window.getScene() == null) {
      window.setScene(new Scene(root));
      prepare(window.getScene());
    } else {
      window.getScene().setRoot(root);
    }
  }

  /** Adds what a scene needs whatever it shows. */
  static void prepare(Scene scene) {
    Carets.stopBlinkingWhenUnfocused(scene);
    // While no node has the focus, JavaFX sends keys to the scene only.
    scene.addEventFilter(KeyEvent.ANY, key -> KeyForwarding.send(key, scene.getRoot()));
  }
}
