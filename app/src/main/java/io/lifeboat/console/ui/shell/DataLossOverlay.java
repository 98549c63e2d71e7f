package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;

/** Shows what a quorum recovery or a restore would lose, and asks. */
final class DataLossOverlay {
  private DataLossOverlay() {}

  static void show(Overlays overlays, I18n i18n, ActionItem action, Runnable confirm) {
    boolean isRecovery = action.command() instanceof OperatorCommand.RecoverQuorum;
    List<Label> lines = new ArrayList<>();
    lines.add(Labels.of(i18n.text(action.name()), "overlay-title"));
    if (isRecovery) {
      lines.add(Labels.of(i18n.text(CommandMsg.RECOVER_LAST_RESORT)));
      lines.add(Labels.of(i18n.text(CommandMsg.RECOVER_AFTERWARDS), "muted"));
    }
    Confirmation question = new Confirmation(isRecovery ? "recover" : "restore", i18n);
    overlays.showQuestion(question, lines);
    question.ask(
        isRecovery
            ? Wording.joinSentences(action.preview(), Text.of(CommandMsg.RECOVER_REPORTS_LAG))
            : action.preview(),
        isRecovery ? CommandMsg.RECOVER_CONFIRM : CommandMsg.RESTORE_CONFIRM,
        confirm);
  }
}
