package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.layout.StackPane;

/** A button that submits the command that it shows. */
public final class CommandButton extends StackPane {
  private final I18n i18n;
  private final ActionButton button;
  private List<Command> commands = List.of();

  public CommandButton(String id, Actions actions, I18n i18n, String... styles) {
    this.i18n = i18n;
    button = new ActionButton(id, () -> commands.forEach(actions::submit), styles);
    getChildren().add(button);
  }

  public void show(ActionItem item) {
    show(item.name(), item);
  }

  public void show(Text name, ActionItem item) {
    show(name, item.statusText(), item.isPossible() ? List.of(item.command()) : List.of());
  }

  /** Without commands the button is disabled, and the line says why. */
  public void show(Text name, Text line, List<Command> possible) {
    commands = possible;
    button.show(i18n.text(name), i18n.text(line), !possible.isEmpty());
  }
}
