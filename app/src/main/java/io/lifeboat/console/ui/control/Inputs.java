package io.lifeboat.console.ui.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

/** Sets up text fields and lists. */
public final class Inputs {
  private Inputs() {}

  /** Names a field that has no label: in the field while it is empty, and for screen readers. */
  public static void setPrompt(TextField field, ObservableValue<String> prompt) {
    field.promptTextProperty().bind(prompt);
    field.accessibleTextProperty().bind(prompt);
  }

  /** Sets what a double click or Enter does in a list or a table. */
  public static void setOnOpen(Node list, Runnable open) {
    list.setOnMouseClicked(
        e -> {
          if (e.getClickCount() == 2) {
            open.run();
          }
        });
    list.setOnKeyPressed(
        e -> {
          if (e.getCode() == KeyCode.ENTER) {
            open.run();
          }
        });
  }
}
