package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.ui.kit.control.Boxes;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** A line of text with an arrow. What it stands for is unfolded while it is selected. */
final class FoldLine extends ToggleButton {
  private @Nullable Boolean suggested;

  FoldLine(String id) {
    setId(id);
    getStyleClass().setAll("fold-line");
    setMnemonicParsing(false);
    setGraphic(Boxes.styled(new Region(), "fold-arrow"));
    setMinSize(0, USE_PREF_SIZE);
    setMaxWidth(Double.MAX_VALUE);
  }

  /** Folds or unfolds it. The user's own choice stands until the suggestion changes. */
  void suggest(boolean isUnfolded) {
    if (suggested == null || suggested != isUnfolded) {
      suggested = isUnfolded;
      setSelected(isUnfolded);
    }
  }
}
