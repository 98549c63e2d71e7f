package io.lifeboat.console.ui.side.faults;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.CheckBox;

/** The check box that allows damage to the last majority of intact copies. */
final class LastCopyPart extends FormPart {
  private final CheckBox box = new CheckBox();

  LastCopyPart(I18n i18n, Editor editor) {
    super(i18n, editor);
    Buttons.withText(box, "even-if-last", i18n.bind(NemesisMsg.EVEN_IF_LAST));
    box.setWrapText(true);
    box.setMnemonicParsing(false);
    box.setOnAction(e -> editor.change(f -> f.withLastCopyOverride(box.isSelected())));
    getChildren().add(box);
  }

  @Override
  boolean appliesTo(FaultType type) {
    return type.isDestructive();
  }

  @Override
  void show(FaultForm form, ConsoleState state) {
    box.setSelected(form.evenIfLast());
  }
}
