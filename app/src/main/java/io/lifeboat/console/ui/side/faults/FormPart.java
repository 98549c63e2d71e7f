package io.lifeboat.console.ui.side.faults;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.UnaryOperator;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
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
    Labels.setShown(this, mine);
    if (mine) {
      show(form, state);
    }
  }

  /** A small toggle. Its owner shows whether it is selected. */
  static ToggleButton chip(String id, ObservableValue<String> name, Runnable action) {
    ToggleButton chip = Boxes.styled(new ToggleButton(), "chip");
    Buttons.withText(chip, id, name);
    chip.setMnemonicParsing(false);
    chip.setOnAction(e -> action.run());
    return chip;
  }

  /** A row with a label and its control. */
  final HBox row(MessageKey key, Node... controls) {
    return row(i18n, key, controls);
  }

  static HBox row(I18n i18n, MessageKey key, Node... controls) {
    Label label = Labels.bound(i18n.bind(key), "field-label");
    HBox row = Boxes.row("field-row", label);
    row.getChildren().addAll(controls);
    row.setAlignment(Pos.BASELINE_LEFT);
    for (Node control : controls) {
      HBox.setHgrow(control, Priority.ALWAYS);
    }
    label.setLabelFor(controls[0]);
    return row;
  }
}
