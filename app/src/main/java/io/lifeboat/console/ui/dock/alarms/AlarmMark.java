package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/**
 * An alarm's priority as an octagon, triangle, diamond or circle with a sign. It is filled while
 * unacknowledged and dashed once cleared.
 */
final class AlarmMark extends StackPane {
  private static final List<String> PRIORITIES =
      Stream.of(AlarmPriority.values()).map(EnumNames::kebabCase).toList();

  private final Region shape = new Region();
  private final Label sign = Labels.plain("alarm-sign");

  AlarmMark() {
    getStyleClass().add("alarm-mark");
    shape.getStyleClass().add("alarm-shape");
    sign.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
    getChildren().addAll(shape, sign);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
  }

  void show(AlarmPriority priority, AlarmState state, I18n i18n) {
    sign.setText(priority == AlarmPriority.LOW ? "i" : "!");
    getStyleClass().removeAll(PRIORITIES);
    getStyleClass().removeAll("waiting", "gone");
    getStyleClass().add(EnumNames.kebabCase(priority));
    if (state.needsAcknowledgement()) {
      getStyleClass().add("waiting");
    }
    if (state == AlarmState.RETURNED || state == AlarmState.NORMAL) {
      getStyleClass().add("gone");
    }
    setAccessibleText(i18n.text(AlarmFormatter.describePriority(priority)));
  }
}
