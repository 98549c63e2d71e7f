package io.lifeboat.console.ui.kit.control;

import javafx.scene.Node;
import javafx.scene.control.Tooltip;

/**
 * Shows details next to the pointer. It is a manually positioned tooltip, so it can extend beyond
 * the chart.
 */
public final class HoverCard {
  private static final double MAX_WIDTH = 460;

  private final Tooltip tooltip = Tooltips.wrapping(MAX_WIDTH);

  public HoverCard() {
    tooltip.setAutoHide(false);
    tooltip.setAutoFix(true);
    tooltip.setHideOnEscape(false);
    tooltip.getStyleClass().add("timeline-card");
  }

  public void show(Node owner, double screenX, double screenY, String text) {
    if (!text.equals(tooltip.getText())) {
      tooltip.setText(text);
    }
    if (tooltip.isShowing()) {
      tooltip.setAnchorX(screenX);
      tooltip.setAnchorY(screenY);
    } else if (owner.getScene() != null && owner.getScene().getWindow() != null) {
      tooltip.show(owner, screenX, screenY);
    }
  }

  public void hide() {
    tooltip.hide();
  }
}
