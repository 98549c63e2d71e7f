package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;

/** A row of buttons of which one is in force. A click asks for another, and facts confirm it. */
final class CommandChoice extends HBox {
  private final Actions actions;
  private final I18n i18n;
  private final List<Option> options = new ArrayList<>();
  private int chosenIndex = -1;

  private record Option(
      ToggleButton button, Tooltip tooltip, Text meaning, Supplier<Command> command) {}

  CommandChoice(Actions actions, I18n i18n) {
    this.actions = actions;
    this.i18n = i18n;
    getStyleClass().add("command-choice");
  }

  void add(String id, Text name, Text meaning, Supplier<Command> command) {
    int place = options.size();
    ToggleButton button = Buttons.withText(new ToggleButton(), id, i18n.bind(name.key()));
    button.setMaxWidth(Double.MAX_VALUE);
    button.setMinWidth(USE_PREF_SIZE);
    button.setOnAction(e -> {
      button.setSelected(place == chosenIndex);
      if (place != chosenIndex) {
        actions.submit(command.get());
      }
    });
    Tooltip tooltip = Tooltips.wrapping();
    // A disabled control shows no tooltip.
    StackPane wrapper = new StackPane(button);
    Tooltip.install(wrapper, tooltip);
    setHgrow(wrapper, Priority.ALWAYS);
    options.add(new Option(button, tooltip, meaning, command));
    getChildren().add(wrapper);
  }

  /** The listener hears when the pointer or the keyboard reaches or leaves an option. */
  void setOnPointed(Runnable listener) {
    for (Option option : options) {
      option.button.hoverProperty().subscribe((_, _) -> listener.run());
      option.button.focusVisibleProperty().subscribe((_, _) -> listener.run());
    }
  }

  /** The place of the option that the user is about to choose, or else of the one in force. */
  int pointedOrChosen() {
    int place = chosenIndex;
    for (int i = 0; i < options.size(); i++) {
      if (options.get(i).button.isHover()) {
        return i;
      }
      place = options.get(i).button.isFocusVisible() ? i : place;
    }
    return place;
  }

  /** Marks the option at this place as in force; -1 while that is not known. */
  void show(int place) {
    chosenIndex = place;
    for (int i = 0; i < options.size(); i++) {
      Option option = options.get(i);
      Text refusal = i == place ? null : actions.item("", option.command.get()).refusal();
      option.button.setSelected(i == place);
      option.button.setDisable(refusal != null);
      option.tooltip.setText(i18n.text(refusal == null ? option.meaning : refusal));
      option.button.setAccessibleHelp(option.tooltip.getText());
    }
  }
}
