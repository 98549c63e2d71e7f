package io.lifeboat.console.ui.kit.fx;

import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.TextInputControlSkin;

/**
 * Stops the caret of a text field that has no focus. JavaFX restarts its blinking whenever it
 * moves, also when the field is left. The caret is invisible then, but its animation would run 60
 * pulses a second until the window closes.
 */
public final class Carets {
  private Carets() {}

  /** Watches every text field of this scene from the moment it first has the focus. */
  public static void stopBlinkingWhenUnfocused(Scene scene) {
    scene
        .focusOwnerProperty()
        .subscribe(owner -> {
          if (owner instanceof TextInputControl field
              && field.getProperties().putIfAbsent(Carets.class, true) == null) {
            field.caretPositionProperty().subscribe((was, is) -> stopUnlessFocused(field));
            field.focusedProperty().subscribe((was, is) -> stopUnlessFocused(field));
          }
        });
  }

  private static void stopUnlessFocused(TextInputControl field) {
    // Deferred, because the skin's own listeners may run after this one.
    FxThread.later(() -> {
      if (!field.isFocused() && field.getSkin() instanceof TextInputControlSkin<?> skin) {
        skin.setCaretAnimating(false);
      }
    });
  }
}
