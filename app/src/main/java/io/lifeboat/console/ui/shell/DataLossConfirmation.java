package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.i18n.I18n;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Shows what a quorum recovery or a restore would lose, and asks. The focus starts on Cancel. */
final class DataLossConfirmation extends StackPane {

  private final I18n i18n;
  private final Button cancel;

  /**
   * @param close closes the overlay, whatever the answer
   */
  DataLossConfirmation(I18n i18n, ActionItem action, Runnable confirm, Runnable close) {
    this.i18n = i18n;
    boolean isRecovery = action.command() instanceof OperatorCommand.RecoverQuorum;
    setId("recovery-confirmation");
    getStyleClass().add("overlay");
    cancel = button(CommandMsg.RECOVER_CANCEL, close);
    Button proceed =
        button(
            isRecovery ? CommandMsg.RECOVER_CONFIRM : CommandMsg.RESTORE_CONFIRM,
            () -> {
              close.run();
              confirm.run();
            });
    proceed.getStyleClass().add("destructive");
    Label preview = label(action.preview());
    preview.setId("recovery-preview");
    VBox box = new VBox(10, label(action.name(), "overlay-title"), preview);
    if (isRecovery) {
      box.getChildren().add(1, label(Text.of(CommandMsg.RECOVER_LAST_RESORT)));
      box.getChildren()
          .addAll(
              label(Text.of(CommandMsg.RECOVER_REPORTS_LAG), "muted"),
              label(Text.of(CommandMsg.RECOVER_AFTERWARDS), "muted"));
    }
    box.getChildren().add(new HBox(8, cancel, proceed));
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
