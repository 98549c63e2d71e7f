package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.form.DrillDraft;
import io.lifeboat.console.application.training.form.DrillSaver;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Edits a drill in a form, for an author who does not write JSON. */
final class DrillForm extends BorderPane {
  private final DrillDraft draft;
  private final DrillSaver saver;
  private final I18n i18n;
  private final ScrollPane scroll = new ScrollPane();
  private final ActionButton save;
  private final ActionButton start;
  private final ActionButton json;
  private final SaveStatus status;
  private DraftFields fields;
  private Language language;
  private @Nullable Text refusal;

  /**
   * @param onJson continues with the draft in the JSON editor
   */
  DrillForm(DrillDraft draft, DrillSaver saver, I18n i18n, Consumer<DrillDraft> onJson) {
    this.draft = draft;
    this.saver = saver;
    this.i18n = i18n;
    setId("drill-form");
    setMinSize(280, 150);
    json = new ActionButton("form-json", () -> onJson.accept(draft));
    save = new ActionButton("form-save", () -> submit(saver::save));
    start = new ActionButton("form-try", () -> submit(saver::saveAndStart));
    status = new SaveStatus("form", saver, i18n);
    Label title = Labels.bound(i18n.bind(DrillFormMsg.HEADING), "page-title");
    Boxes.stretched(title);
    HBox head = Boxes.row("page-head", title, json, save, start);
    language = i18n.language();
    fields = new DraftFields(draft, i18n, this::onEdited);
    scroll.setContent(fields);
    scroll.getStyleClass().add("on-ground");
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    setTop(new VBox(head, status));
    setCenter(scroll);
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (Keystrokes.isShortcut(e, KeyCode.S)) {
            submit(saver::save);
            e.consume();
          }
        });
  }

  /** Updates the form while it is visible. */
  void show() {
    if (language != i18n.language()) {
      language = i18n.language();
      fields = new DraftFields(draft, i18n, this::onEdited);
      scroll.setContent(fields);
    }
    json.show(i18n, DrillFormMsg.AS_JSON, DrillFormMsg.AS_JSON_MEANS, true);
    save.show(i18n, DrillMsg.EDIT_SAVE, DrillFormMsg.SAVE_MEANS, true);
    start.show(i18n, DrillFormMsg.SAVE_AND_TRY, DrillFormMsg.SAVE_AND_TRY_MEANS, true);
    status.show(refusal);
  }

  /** Puts the keyboard in the first field. */
  void focusTitle() {
    // The fields join the scene only when the scroll pane has its skin.
    applyCss();
    fields.focusTitle();
  }

  private void onEdited() {
    saver.onEdited();
    if (refusal != null) {
      refusal = draft.refusalReason();
    }
    show();
  }

  /**
   * Stays enabled despite mistakes, because it leads to the first one, which may be out of sight.
   */
  private void submit(Consumer<String> action) {
    refusal = draft.refusalReason();
    if (refusal == null) {
      action.accept(draft.text());
    }
    show();
    fields.firstMistake().ifPresent(this::reveal);
  }

  private void reveal(FormFieldBox box) {
    layout();
    double hidden = fields.getHeight() - scroll.getViewportBounds().getHeight();
    double top = fields.sceneToLocal(box.localToScene(0, 0)).getY() - box.getHeight();
    scroll.setVvalue(hidden <= 0 ? 0 : Math.clamp(top / hidden, 0, 1));
    box.focusInput();
  }
}
