package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.form.DrillSaver;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** The result of saving a drill, and the offer to replace a drill with the same file name. */
final class SaveStatus extends HBox {
  private final DrillSaver saver;
  private final I18n i18n;
  private final Label note = Labels.wrapping();
  private final ActionButton replace;

  SaveStatus(String id, DrillSaver saver, I18n i18n) {
    this.saver = saver;
    this.i18n = i18n;
    note.setId(id + "-note");
    replace = new ActionButton(id + "-replace", saver::replace);
    replace.setMinWidth(USE_PREF_SIZE);
    getStyleClass().add("save-status");
    getChildren().addAll(note, replace);
  }

  /**
   * @param refusal why the drill was not handed to the saver, or null
   */
  void show(@Nullable Text refusal) {
    Text said = refusal == null ? saver.status() : refusal;
    note.setText(said == null ? "" : i18n.text(said));
    boolean isSaved = refusal == null && saver.isSaved();
    note.pseudoClassStateChanged(PseudoClass.getPseudoClass("error"), !isSaved);
    replace.show(i18n, DrillFormMsg.REPLACE, DrillFormMsg.REPLACE_MEANS, true);
    Labels.setShown(replace, saver.canReplace());
    Labels.setShown(this, said != null);
  }
}
