package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.form.FormField;
import io.lifeboat.console.application.training.form.NumberEntry;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.css.PseudoClass;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A field of the drill form, with its name above it and its mistake below. */
final class FormFieldBox extends VBox {
  private static final PseudoClass ERROR = PseudoClass.getPseudoClass("error");

  /** More than any field accepts, so that a text that is cut off here is still refused. */
  private static final int MAX_CHARS = 10 * DrillParser.MAX_TEXT_CHARS;

  private final FormField field;
  private final TextInputControl input;
  private final I18n i18n;
  private final Label mistake = Labels.wrapping("form-mistake");

  /**
   * @param rows the lines of text that are visible; a field with one takes no line breaks
   */
  FormFieldBox(String id, Text name, FormField field, int rows, I18n i18n, Runnable onEdited) {
    this.field = field;
    this.i18n = i18n;
    input = rows == 1 ? new TextField() : createArea(rows);
    input.setId(id);
    input.setText(field.value(i18n.language()));
    input.setTextFormatter(new TextFormatter<>(FormFieldBox::limit));
    input
        .textProperty()
        .addListener((o, was, is) -> {
          field.enter(is, i18n.language());
          onEdited.run();
        });
    Label label = Labels.of(i18n.text(name), "muted");
    label.setLabelFor(input);
    mistake.setId(id + "-mistake");
    getStyleClass().add("form-field");
    if (field instanceof NumberEntry) {
      getStyleClass().add("form-number");
    } else {
      getStyleClass().add("form-text");
      HBox.setHgrow(this, Priority.ALWAYS);
    }
    getChildren().addAll(label, input, mistake);
  }

  private static TextArea createArea(int rows) {
    TextArea area = new TextArea();
    area.setWrapText(true);
    area.setPrefRowCount(rows);
    area.addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          // A text area would insert the tab, and so trap the keyboard.
          if (e.getCode() == KeyCode.TAB && !e.isShiftDown() && Keystrokes.isPlain(e)) {
            area.requestFocusTraversal(TraversalDirection.NEXT);
            e.consume();
          }
        });
    return area;
  }

  private static TextFormatter.Change limit(TextFormatter.Change change) {
    int excess = change.getControlNewText().length() - MAX_CHARS;
    if (excess > 0) {
      change.setText(
          change.getText().substring(0, Math.max(0, change.getText().length() - excess)));
      int end = change.getRangeStart() + change.getText().length();
      change.selectRange(end, end);
    }
    return change;
  }

  FormField field() {
    return field;
  }

  void focusInput() {
    input.requestFocus();
  }

  void showMistake() {
    Text wrong = field.mistake();
    Labels.showOrHide(mistake, i18n, wrong);
    input.setAccessibleHelp(mistake.getText());
    input.pseudoClassStateChanged(ERROR, wrong != null);
  }
}
