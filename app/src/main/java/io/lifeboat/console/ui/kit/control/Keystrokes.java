package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.KeyNames;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Interprets key events for any keyboard layout. Many layouts type characters such as [ and ś with
 * AltGr, which Windows reports as Ctrl+Alt, or with Option, which macOS reports as Alt.
 */
public final class Keystrokes {
  private Keystrokes() {}

  /** Whether the key is pressed with Ctrl, or with Cmd on macOS. AltGr does not count. */
  public static boolean isShortcut(KeyEvent e) {
    return e.isShortcutDown() && !e.isAltDown();
  }

  public static boolean isShortcut(KeyEvent e, KeyCode key) {
    return isShortcut(e) && e.getCode() == key;
  }

  /** Whether neither the shortcut key nor Alt is down. */
  public static boolean isPlain(KeyEvent e) {
    return !e.isShortcutDown() && !e.isAltDown();
  }

  /** Whether a typed character counts as a single key, even if it takes AltGr or Option. */
  public static boolean isSingleKey(KeyEvent typed) {
    return isSingleKey(typed, KeyNames.ofThisSystem() == KeyNames.MAC);
  }

  static boolean isSingleKey(KeyEvent typed, boolean hasOptionKey) {
    if (!typed.isAltDown()) {
      return !typed.isShortcutDown();
    }
    // Letters inject faults and need no AltGr, so Ctrl+Alt+K must not count as K.
    return (hasOptionKey || typed.isControlDown())
        && !typed.isMetaDown()
        && typed.getCharacter().chars().noneMatch(Character::isLetter);
  }

  /**
   * The pressed key, with {@code PLUS} and {@code MINUS} for all keys that zoom. The French minus
   * and the Czech plus have the codes of digits.
   */
  public static KeyCode normalisedCode(KeyEvent pressed) {
    // Windows reports the unshifted text even if Shift makes the key a digit.
    String text = pressed.isShiftDown() ? "" : pressed.getText();
    KeyCode code = pressed.getCode();
    if (text.equals("-") || code == KeyCode.SUBTRACT) {
      return KeyCode.MINUS;
    }
    return text.equals("+") || code == KeyCode.ADD || code == KeyCode.EQUALS ? KeyCode.PLUS : code;
  }
}
