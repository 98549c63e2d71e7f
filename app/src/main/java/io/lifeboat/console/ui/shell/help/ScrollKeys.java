package io.lifeboat.console.ui.shell.help;

import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;

/** Scrolls a page of the help by keys, wherever the focus is. */
final class ScrollKeys {
  private static final double LINE_PX = 40;

  private ScrollKeys() {}

  /** Returns whether this is a key that scrolls. */
  static boolean apply(KeyCode key, ScrollPane scroll) {
    double page = scroll.getViewportBounds().getHeight() - LINE_PX;
    switch (key) {
      case UP -> scrollBy(-LINE_PX, scroll);
      case DOWN -> scrollBy(LINE_PX, scroll);
      case PAGE_UP -> scrollBy(-page, scroll);
      case PAGE_DOWN -> scrollBy(page, scroll);
      case HOME -> scroll.setVvalue(0);
      case END -> scroll.setVvalue(1);
      default -> {
        return false;
      }
    }
    return true;
  }

  /** How much of the content is out of sight. */
  static double hiddenPx(ScrollPane scroll) {
    double content = scroll.getContent().getLayoutBounds().getHeight();
    return Math.max(0, content - scroll.getViewportBounds().getHeight());
  }

  static void scrollBy(double pixels, ScrollPane scroll) {
    if (hiddenPx(scroll) > 0) {
      scroll.setVvalue(Math.clamp(scroll.getVvalue() + pixels / hiddenPx(scroll), 0, 1));
    }
  }
}
