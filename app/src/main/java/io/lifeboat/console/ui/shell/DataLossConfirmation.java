package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.i18n.I18n;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Shows what recovering the quorum would lose, and asks. The focus starts on Cancel. */
final class RecoveryConfirmation extends StackPane {

  private final I18n i18n;
  private final Button cancel;

  /**
   * @param close closes the overlay, whatever the answer
   */
  RecoveryConfirmation(I18n i18n, ActionItem recovery, Runnable confirm, Runnable close) {
    this.i18n = i18n;
    setId("recovery-confirmation");
    getStyleClass().add("overlay");
    cancel = button(CommandMsg.RECOVER_CANCEL, close);
    Button recover =
        button(
            CommandMsg.RECOVER_CONFIRM,
            () -> {
              close.run();
              confirm.run();
            });
    recover.getStyleClass().add("destructive");
    Label preview = label(recovery.preview());
    preview.setId("recovery-preview");
    VBox box =
        new VBox(
            10,
            label(recovery.name(), "overlay-title"),
            label(Text.of(CommandMsg.RECOVER_LAST_RESORT)),
            preview,
            label(Text.of(CommandMsg.RECOVER_REPORTS_LAG), "muted"),
            label(Text.of(CommandMsg.RECOVER_AFTERWARDS), "muted"),
            new HBox(8, cancel, recover));
    box.getStyleClass().add("overlay-box");
    box.setMaxSize(560, USE_PREF_SIZE);
    getChildren().add(box);
  }

  void focus() {
    cancel.requestFocus();
  }

  private Label label(Text text, String... styles) {
    Label label = new Label(i18n.text(text));
    label.getStyleClass().addAll(styles);
    label.setWrapText(true);
    label.setMinHeight(USE_PREF_SIZE);
    return label;
  }

  private Button button(CommandMsg text, Runnable action) {
    Button button = new Button(i18n.text(text));
    button.setId(text.key());
    button.setOnAction(e -> action.run());
    return button;
  }
}
