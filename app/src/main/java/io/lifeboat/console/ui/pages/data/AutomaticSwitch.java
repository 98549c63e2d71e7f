package io.lifeboat.console.ui.pages.data;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.SwitchFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** A switch for automatic scans, repairs or backups, with the effect of its setting. */
final class AutomaticSwitch extends VBox {
  private final SwitchName name;
  private final I18n i18n;
  private final Switch toggle = new Switch();
  private final Label label = Labels.wrapping("switch-words");

  AutomaticSwitch(SwitchName name, Actions actions, I18n i18n) {
    super(3);
    this.name = name;
    this.i18n = i18n;
    String id = kebabCase(name);
    Buttons.withText(toggle, "switch-" + id, i18n.bind(Wording.of(name).capitalised().key()));
    toggle.setOnToggled(on -> actions.submit(new SetSwitch(name, on)));
    label.setId("words-" + id);
    getChildren().addAll(toggle, label);
  }

  void show(ConsoleState state) {
    boolean on = state.switchesOn().contains(name);
    Optional<Text> missing = Unavailable.reason(new SetSwitch(name, true), state);
    toggle.setDisable(missing.isPresent());
    toggle.show(on);
    label.setText(i18n.text(missing.orElse(Text.of(SwitchFormatter.effect(name, on)))));
  }
}
