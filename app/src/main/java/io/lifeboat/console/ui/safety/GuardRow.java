package io.lifeboat.console.ui.safety;

import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.narration.SwitchFormatter;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Switch;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.SafetyPanelMsg;
import java.util.Locale;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The switch of one guard, and what its position means. */
final class GuardRow extends VBox {
  private final SwitchName name;
  private final I18n i18n;
  private final Switch toggle = new Switch();
  private final Label words = new Label();
  private boolean updating;

  GuardRow(SwitchName name, SafetyPanelMsg title, Actions actions, I18n i18n) {
    this.name = name;
    this.i18n = i18n;
    String id = name.name().toLowerCase(Locale.ROOT).replace('_', '-');
    toggle.setId(id);
    toggle.textProperty().bind(i18n.bind(title));
    toggle
        .selectedProperty()
        .addListener(
            (o, was, is) -> {
              if (!updating) {
                actions.submit(new SetSwitch(name, is));
              }
            });
    words.setId(id + "-words");
    words.setWrapText(true);
    words.setMinHeight(USE_PREF_SIZE);
    getStyleClass().add("safety-guard");
    managedProperty().bind(visibleProperty());
    getChildren().addAll(toggle, words);
  }

  void show(SafetyPanelModel model) {
    boolean on = model.switchesOn().contains(name);
    setVisible(model.hasGuards());
    updating = true;
    try {
      toggle.setSelected(on);
    } finally {
      updating = false;
    }
    words.setText(
        i18n.text(
            on ? SafetyPanelMsg.GUARD_ON : SafetyPanelMsg.GUARD_OFF,
            i18n.text(SwitchFormatter.effect(name, on))));
    words.getStyleClass().remove("guard-off");
    if (!on) {
      words.getStyleClass().add("guard-off");
    }
  }
}
