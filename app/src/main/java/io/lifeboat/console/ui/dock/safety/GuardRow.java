package io.lifeboat.console.ui.dock.safety;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.narration.SwitchFormatter;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.SafetyPanelMsg;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The switch of one guard, and what its position means. */
final class GuardRow extends VBox {
  private final SwitchName name;
  private final I18n i18n;
  private final Switch toggle = new Switch();
  private final Label label = Labels.wrapping("guard-effect");

  GuardRow(SwitchName name, SafetyPanelMsg title, Actions actions, I18n i18n) {
    this.name = name;
    this.i18n = i18n;
    String id = kebabCase(name);
    Buttons.withText(toggle, id, i18n.bind(title));
    toggle.setOnToggled(on -> actions.submit(new SetSwitch(name, on)));
    label.setId(id + "-words");
    getStyleClass().add("safety-guard");
    getChildren().addAll(toggle, label);
  }

  void show(SafetyPanelModel model) {
    boolean on = model.switchesOn().contains(name);
    Labels.setShown(this, model.hasGuards());
    toggle.show(on);
    label.setText(
        i18n.text(
            on ? SafetyPanelMsg.GUARD_ON : SafetyPanelMsg.GUARD_OFF,
            i18n.text(SwitchFormatter.effect(name, on))));
    Labels.setTroubled(label, !on);
  }
}
