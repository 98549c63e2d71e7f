package io.lifeboat.console.architecture.canary.ui.pages.data.log;

import javafx.scene.input.KeyEvent;

/** Wrong on purpose: mistakes AltGr for the shortcut key. */
public final class ReadsShortcutKey {
  boolean isShortcut(KeyEvent e) {
    return e.isShortcutDown();
  }
}
