package io.lifeboat.console.ui.keys;

import javafx.scene.control.TextInputControl;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyEvent;

/**
 * Keeps keys that belong to an input method away from a field. While Chinese text is being
 * composed, digits and Enter choose among candidates. Some input methods send these keys to the
 * window as well, where a stray digit would name a node.
 */
public final class InputMethodKeys {
  private boolean composing;
  private boolean committing;

  /** Watches this field. */
  public static InputMethodKeys of(TextInputControl field) {
    InputMethodKeys keys = new InputMethodKeys();
    field.addEventFilter(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, keys::changed);
    field.addEventFilter(
        KeyEvent.KEY_TYPED,
        e -> {
          if (keys.isUsing()) {
            e.consume();
          }
        });
    return keys;
  }

  private void changed(InputMethodEvent e) {
    boolean was = composing;
    composing = !e.getComposed().isEmpty();
    committing = !composing && was;
  }

  /** Handles a key press and returns whether it belongs to the input method. */
  public boolean press() {
    if (!composing) {
      committing = false;
    }
    return composing;
  }

  /** Whether the key that is down belongs to the input method. */
  private boolean isUsing() {
    return composing || committing;
  }

  /** Forgets a composition that was left unfinished. */
  public void reset() {
    composing = false;
    committing = false;
  }
}
