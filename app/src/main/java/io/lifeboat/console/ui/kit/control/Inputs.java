package io.lifeboat.console.ui.kit.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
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

  /** Parses an integer from 1 to the maximum, such as 1912 or 1,912. Returns 0 if invalid. */
  public static long parseNumber(String typed, long max) {
    String digits = typed.strip().replaceAll("(?U)(?<=\\d)[,，.\\s](?=\\d{3}\\b)", "");
    long value = digits.matches("[0-9０-９]{1,17}") ? Long.parseLong(digits) : 0;
    return value <= max ? value : 0;
  }

  /** A hint that shows while the field has a text that {@link #parseNumber} refuses. */
  public static Label numberHint(TextField field, long max, ObservableValue<String> text) {
    Label hint = Labels.withId(Labels.line(text, "data-warning"), field.getId() + "-hint");
    field
        .textProperty()
        .subscribe(
            typed -> Labels.setShown(hint, !typed.isBlank() && parseNumber(typed, max) == 0));
    return hint;
  }

  /** Sets what a double click or Enter does in a list or a table. */
  public static void setOnOpen(Node list, Runnable open) {
    list.setOnMouseClicked(e -> {
      if (e.getClickCount() == 2) {
        open.run();
      }
    });
    list.setOnKeyPressed(e -> {
      if (e.getCode() == KeyCode.ENTER) {
        open.run();
      }
    });
  }
}
