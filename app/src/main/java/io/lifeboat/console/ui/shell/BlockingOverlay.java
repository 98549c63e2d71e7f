package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.css.PseudoClass;
import javafx.event.EventDispatcher;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;

/** Covers the window with a message and blocks all keys and clicks. */
final class BlockingOverlay extends StackPane {
  private static final PseudoClass OPAQUE = PseudoClass.getPseudoClass("opaque");

  private final I18n i18n;
  private final Label label = Labels.plain("overlay-words");
  private final StringProperty note = new SimpleStringProperty("");

  BlockingOverlay(String id, Node root, I18n i18n) {
    this.i18n = i18n;
    setId(id);
    getStyleClass().add("veil");
    label.setId(id + "-words");
    label.setWrapText(true);
    getChildren().add(label);
    setVisible(false);
    // Consuming an event in one filter does not hide it from the root's other filters.
    EventDispatcher usual = root.getEventDispatcher();
    root.setEventDispatcher((event, tail) ->
        isVisible() && event instanceof KeyEvent ? null : usual.dispatchEvent(event, tail));
  }

  /**
   * @param opaque whether to hide the window's content, because it would mislead
   */
  void setMessage(MessageKey message, boolean opaque) {
    label
        .textProperty()
        .bind(i18n.bind(message).concat(note.map(text -> text.isEmpty() ? "" : "\n\n" + text)));
    pseudoClassStateChanged(OPAQUE, opaque);
  }

  /** A text that is shown below the message. */
  StringProperty noteProperty() {
    return note;
  }
}
