package io.lifeboat.console.ui.policy;

import io.lifeboat.console.ui.control.Labels;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** A prompt above the content, hidden when there is nothing to ask. */
final class PromptBar extends VBox {
  private final Label words = Labels.wrapping();

  PromptBar(String id, Node... answers) {
    setId(id);
    getStyleClass().add("policy-bar");
    words.setId(id + "-words");
    getChildren().addAll(words, new FlowPane(6, 6, answers));
    hide();
  }

  /** Shows the prompt and returns whether it was hidden before. */
  boolean show(String text) {
    boolean was = isVisible();
    words.setText(text);
    Labels.setShown(this, true);
    return !was;
  }

  void hide() {
    Labels.setShown(this, false);
  }
}
