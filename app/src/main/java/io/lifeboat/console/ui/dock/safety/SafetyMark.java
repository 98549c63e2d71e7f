package io.lifeboat.console.ui.dock.safety;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.ui.kit.control.Labels;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** A verdict's shape and sign: circle ✓, octagon !, dashed circle ?. */
final class SafetyMark extends StackPane {
  private final Region shape = new Region();
  private final Label sign = Labels.plain("safety-sign");

  SafetyMark() {
    getStyleClass().add("safety-mark");
    shape.getStyleClass().add("safety-shape");
    getChildren().addAll(shape, sign);
    setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
  }

  void show(Verdict verdict) {
    String style = kebabCase(verdict);
    getStyleClass().setAll("safety-mark", style);
    sign.setText(
        switch (verdict) {
          case HOLDS -> "✓";
          case BROKEN -> "!";
          case NOT_KNOWN -> "?";
        });
  }
}
