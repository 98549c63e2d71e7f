package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.console.ui.kit.control.Keystrokes;
import java.util.function.BooleanSupplier;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;

/** The replay shortcuts, active while the bar is visible and the user is not typing. */
public final class ReplayKeyHandler {
  private static final long STEP_MICROS = 5_000_000;

  private final ReplayBar bar;
  private final BooleanSupplier typing;

  /**
   * Listens to the keys of the window with this root.
   *
   * @param typing whether a text field or an overlay has the keyboard
   */
  public ReplayKeyHandler(Node root, ReplayBar bar, BooleanSupplier typing) {
    this.bar = bar;
    this.typing = typing;
    root.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    root.addEventFilter(KeyEvent.KEY_TYPED, this::onKeyTyped);
  }

  private boolean isInactive() {
    return !bar.isVisible() || typing.getAsBoolean();
  }

  private void onKeyPressed(KeyEvent e) {
    if (isInactive() || !Keystrokes.isPlain(e)) {
      return;
    }
    switch (e.getCode()) {
      case LEFT -> move(e.isShiftDown(), -1);
      case RIGHT -> move(e.isShiftDown(), 1);
      case HOME -> bar.seekToStart();
      case END -> bar.seekToEnd();
      default -> {
        return;
      }
    }
    e.consume();
  }

  private void move(boolean seconds, int by) {
    if (seconds) {
      bar.seekBy(by * STEP_MICROS);
    } else {
      bar.step(by);
    }
  }

  private void onKeyTyped(KeyEvent e) {
    if (isInactive() || !Keystrokes.isSingleKey(e)) {
      return;
    }
    switch (e.getCharacter()) {
      case "[" -> bar.slowDown();
      case "]" -> bar.speedUp();
      case "b", "B" -> bar.addBookmark();
      default -> {
        return;
      }
    }
    e.consume();
  }
}
