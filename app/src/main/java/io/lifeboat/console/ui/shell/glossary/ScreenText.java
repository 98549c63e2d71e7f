package io.lifeboat.console.ui.shell.glossary;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;

/** Collects the visible text under a scene node, for context help. */
final class ScreenText {
  private ScreenText() {}

  static String of(Node root) {
    StringBuilder words = new StringBuilder();
    appendText(root, words);
    return words.toString();
  }

  private static void appendText(Node node, StringBuilder words) {
    if (!node.isVisible()) {
      return;
    }
    if (node instanceof Labeled labeled && labeled.getText() != null) {
      words.append(labeled.getText()).append('\n');
    } else if (node instanceof Text text) {
      words.append(text.getText()).append('\n');
    }
    if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(child -> appendText(child, words));
    }
  }
}
