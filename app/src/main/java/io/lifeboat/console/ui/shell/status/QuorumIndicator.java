package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.geometry.Insets;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** One pip for each voter, filled if it works with the others. A gap marks the quorum. */
final class QuorumIndicator extends HBox {
  private StatusModel.@Nullable Pips shown;

  QuorumIndicator() {
    setId("status-pips");
    getStyleClass().add("pips");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setFillHeight(false);
    setMinWidth(USE_PREF_SIZE);
  }

  void show(StatusModel.Pips pips, I18n i18n) {
    Integer available = pips.available();
    setAccessibleText(
        available == null
            ? i18n.text(FrameMsg.QUORUM_NOT_KNOWN)
            : i18n.text(FrameMsg.PIPS, available, pips.voters(), pips.quorum()));
    if (pips.equals(shown)) {
      return;
    }
    shown = pips;
    getChildren().clear();
    for (int i = 0; i < pips.voters(); i++) {
      Region pip = new Region();
      String kind =
          available == null
              ? "unknown"
              : i < available ? "present" : available < pips.quorum() ? "needed" : "missing";
      pip.getStyleClass().addAll("pip", kind);
      if (available != null && i < available && i >= available - pips.weak()) {
        pip.getStyleClass().add("damaged");
      }
      if (i == pips.quorum()) {
        setMargin(pip, new Insets(0, 0, 0, 5));
      }
      getChildren().add(pip);
    }
  }
}
