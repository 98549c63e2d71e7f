package io.lifeboat.console.ui.faults;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.function.UnaryOperator;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** A stateless section of the fault form. It displays a form and reports changes. */
abstract class FormPart extends VBox {
  /** Receives changes to the form. */
  interface Editor {
    void change(UnaryOperator<FaultForm> change);
  }

  final I18n i18n;
  final Editor editor;

  FormPart(I18n i18n, Editor editor) {
    this.i18n = i18n;
    this.editor = editor;
    getStyleClass().add("form-part");
  }

  /** Whether this section applies to a fault of this type. */
  abstract boolean appliesTo(FaultType type);

  /** Shows the form. Called only while this section applies to its type. */
  abstract void show(FaultForm form, ConsoleState state);

  final void showOrHide(FaultForm form, ConsoleState state) {
    boolean mine = appliesTo(form.type());
    setVisible(mine);
    setManaged(mine);
    if (mine) {
      show(form, state);
    }
  }

  /** A row with a label and its control. */
  final HBox row(MessageKey key, Node... controls) {
    return row(i18n, key, controls);
  }

  static HBox row(I18n i18n, MessageKey key, Node... controls) {
    Label label = new Label();
    label.textProperty().bind(i18n.bind(key));
    label.getStyleClass().add("field-label");
    label.setMinHeight(Region.USE_PREF_SIZE);
    label.setWrapText(true);
    HBox row = new HBox(label);
    row.getChildren().addAll(controls);
    row.getStyleClass().add("field-row");
    row.setAlignment(Pos.BASELINE_LEFT);
    for (Node control : controls) {
      HBox.setHgrow(control, Priority.ALWAYS);
    }
    label.setLabelFor(controls[0]);
    return row;
  }
}
