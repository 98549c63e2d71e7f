package io.lifeboat.console.ui.dock.events;

import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.Map;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;

/** One button for each topic of the event log. Exactly one is selected. */
final class TopicChoice extends HBox {
  private final Map<EventTopic, ToggleButton> buttons = new EnumMap<>(EventTopic.class);
  private final Runnable onChange;
  private EventTopic selected = EventTopic.ALL;

  TopicChoice(I18n i18n, Runnable onChange) {
    super(4);
    this.onChange = onChange;
    for (EventTopic topic : EventTopic.values()) {
      ToggleButton button =
          Buttons.withText(
              new ToggleButton(),
              "events-page-" + EnumNames.kebabCase(topic),
              i18n.bind(topic.title()));
      button.getStyleClass().addAll("small", "event-topic");
      button.setSelected(topic == selected);
      button.setOnAction(_ -> select(topic));
      buttons.put(topic, button);
      getChildren().add(button);
    }
  }

  EventTopic selected() {
    return selected;
  }

  void select(EventTopic topic) {
    buttons.forEach((each, button) -> button.setSelected(each == topic));
    if (topic != selected) {
      selected = topic;
      onChange.run();
    }
  }
}
