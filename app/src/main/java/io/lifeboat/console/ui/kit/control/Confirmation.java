package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Asks before an action that cannot be undone. It is hidden until it asks. The focus starts on
 * Cancel, Esc cancels, and the focus then returns to where it was.
 */
public final class Confirmation extends VBox {
  private final I18n i18n;
  private final Label question = Labels.wrapping();
  private final Button cancel;
  private final Button confirm = new Button();
  private final FlowPane answers = new FlowPane(8, 6);
  private Runnable onClose = () -> {};
  private Runnable onCancel = () -> {};
  private @Nullable Node origin;

  /** The ids of its parts are this name with "-question", "-cancel" and "-confirm". */
  public Confirmation(String name, I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("kit-confirmation");
    question.setId(name + "-question");
    cancel = Buttons.of(name + "-cancel", i18n.bind(NemesisMsg.CONFIRM_CANCEL), this::cancel);
    answers.getChildren().addAll(cancel, confirm);
    confirm.setId(name + "-confirm");
    confirm.getStyleClass().add("destructive");
    getChildren().addAll(question, answers);
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (e.getCode() == KeyCode.ESCAPE) {
            e.consume();
            cancel();
          }
        });
    Labels.setShown(this, false);
  }

  /** Whether a question has the keyboard, so that Escape cancels it. */
  public static boolean hasFocusIn(Scene scene) {
    return Stream.iterate(scene.getFocusOwner(), Objects::nonNull, Node::getParent)
        .anyMatch(node -> node instanceof Confirmation && node.isVisible());
  }

  /** Sets what is done when the question goes away, whatever the answer. */
  public void setOnClose(Runnable listener) {
    onClose = listener;
  }

  public void setOnCancel(Runnable listener) {
    onCancel = listener;
  }

  /** Adds a third answer, such as "Save first". */
  public void addAnswer(Button answer) {
    answers.getChildren().add(1, answer);
  }

  public void ask(Text text, MessageKey verb, @Nullable Runnable action) {
    ask(text, Text.of(verb), action);
  }

  /**
   * Shows the question.
   *
   * @param verb the name of the button that confirms
   * @param action null if it is not possible, in which case the words say why
   */
  public void ask(Text text, Text verb, @Nullable Runnable action) {
    question.textProperty().bind(i18n.bind(text));
    confirm.textProperty().bind(i18n.bind(verb));
    confirm.setDisable(action == null);
    confirm.setOnAction(e -> {
      close();
      Objects.requireNonNull(action).run();
    });
    origin = getScene() == null ? null : getScene().getFocusOwner();
    Labels.setShown(this, true);
    cancel.requestFocus();
  }

  /** Withdraws the question. */
  public void close() {
    if (isVisible()) {
      question.textProperty().unbind();
      Labels.setShown(this, false);
      onClose.run();
    }
  }

  private void cancel() {
    close();
    onCancel.run();
    if (origin != null) {
      origin.requestFocus();
    }
  }
}
