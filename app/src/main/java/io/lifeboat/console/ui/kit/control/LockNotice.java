package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.context.ViewContext;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/** Says why the fault buttons next to it are disabled, and unlocks them. Hidden otherwise. */
public final class LockNotice extends HBox {
  private final ViewContext context;
  private final Label words = Labels.wrapping();
  private final ActionButton unlock;

  /** The ids of its parts are this place followed by "-locked" and "-unlock". */
  public LockNotice(String place, ViewContext context) {
    this.context = context;
    getStyleClass().add("lock-notice");
    words.setId(place + "-locked");
    words.setGraphic(new FontIcon(MaterialDesignL.LOCK_OUTLINE));
    unlock =
        new ActionButton(
            place + "-unlock", () -> context.actions().submit(new RearmFaults()), "small");
    getChildren().addAll(words, Boxes.uncut(unlock));
    context.display().lockReasonProperty().subscribe(this::show);
    context.i18n().languageProperty().subscribe(this::show);
    show();
  }

  private void show() {
    String reason = context.display().lockReasonProperty().get();
    ActionItem item = context.actions().item("unlock", new RearmFaults());
    unlock.show(context.i18n(), item);
    Labels.setShown(unlock, item.isPossible());
    Labels.setShown(this, reason != null);
    words.setText(
        reason == null || reason.isBlank()
            ? context.i18n().text(NemesisMsg.BLOCKED)
            : context.i18n().text(NemesisMsg.BLOCKED_BECAUSE, reason));
  }
}
