package io.lifeboat.console.ui.kit.keys;

import javafx.scene.control.TextInputControl;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyEvent;

/**
 * Keeps keys that belong to an input method away from a field. While Chinese text is being
 * composed, digits and Enter choose among candidates. Some input methods send these keys to the
 * window as well, where a stray digit would name a node.
 */
public final class InputMethodKeyFilter {
  private boolean composing;
  private boolean committing;

  /** Watches this field. */
  public static InputMethodKeyFilter of(TextInputControl field) {
    InputMethodKeyFilter keys = new InputMethodKeyFilter();
    field.addEventFilter(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, keys::onCompositionChanged);
    field.addEventFilter(
        KeyEvent.KEY_TYPED,
        e -> {
          if (keys.ownsCurrentKey()) {
            e.consume();
          }
        });
    return keys;
  }

  private void onCompositionChanged(InputMethodEvent e) {
    boolean was = composing;
    composing = !e.getComposed().isEmpty();
    committing = !composing && was;
  }

  /** Handles a key press and returns whether it belongs to the input method. */
  public boolean handleKeyPress() {
    if (!composing) {
      committing = false;
    }
    return composing;
  }

  /** Whether the key that is down belongs to the input method. */
  private boolean ownsCurrentKey() {
    return composing || committing;
  }

  /** Forgets a composition that was left unfinished. */
  public void reset() {
    composing = false;
    committing = false;
  }
}
