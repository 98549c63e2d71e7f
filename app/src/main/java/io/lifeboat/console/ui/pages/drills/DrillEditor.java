package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.check.Diagnostic;
import io.lifeboat.console.application.check.FileCheck;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.RecordingToDrillConverter;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillController.ListEntry;
import io.lifeboat.console.application.training.form.DrillDraft;
import io.lifeboat.console.application.training.form.DrillSaver;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Gutter;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;
import org.jspecify.annotations.Nullable;

/**
 * Edits a copy of a drill. Validates while the user types, marks errors, and saves valid drills to
 * the user's folder.
 */
public final class DrillEditor extends BorderPane {
  private static final PseudoClass ERROR = PseudoClass.getPseudoClass("error");

  private final DrillController drills;
  private final I18n i18n;
  private final CodeArea area = new CodeArea();
  private final ComboBox<ListEntry> from = new ComboBox<>();
  private final Hyperlink verdict = new Hyperlink();
  private final DrillSaver saver;
  private final SaveStatus status;
  private final ActionButton create;
  private final ActionButton asForm;
  private final ActionButton open;
  private final ActionButton save;
  private final ActionButton start;
  private List<ListEntry> offers = List.of();

  /** The first error, or else the first warning. */
  private @Nullable Diagnostic diagnostic;

  private int diagnosticCount;

  /** The form's draft while the text is unchanged, so that a mistake does not bar the way back. */
  private @Nullable DrillDraft shownDraft;

  /**
   * Creates an empty editor.
   *
   * @param onForm continues with this drill in the form
   * @param confirmDiscard runs an action that replaces the text, and asks first if it is unsaved
   */
  DrillEditor(
      DrillController drills,
      DrillSaver saver,
      I18n i18n,
      Consumer<DrillDraft> onForm,
      Consumer<Runnable> confirmDiscard) {
    this.saver = saver;
    this.drills = drills;
    this.i18n = i18n;
    setId("drill-editor");
    getStyleClass().add("drill-panel");
    setMinSize(280, 150);
    area.setId("drill-text");
    area.getStyleClass().add("policy-code");
    area.setParagraphGraphicFactory(this::gutter);
    area.textProperty().addListener((o, was, is) -> validateText());
    area.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    from.setId("drill-from");
    from.setConverter(Converters.of(this::titleOf));
    from.accessibleTextProperty().bind(i18n.bind(DrillMsg.EDIT_FROM));
    from.valueProperty().addListener((o, was, is) -> refresh());
    Runnable startNew =
        () -> {
          saver.open(null);
          onForm.accept(new DrillDraft(RecordingToDrillConverter.template()));
        };
    create = new ActionButton("drill-new", () -> confirmDiscard.accept(startNew));
    asForm =
        new ActionButton(
            "drill-as-form",
            () -> onForm.accept(shownDraft == null ? new DrillDraft(area.getText()) : shownDraft));
    open = new ActionButton("drill-open", () -> confirmDiscard.accept(this::open));
    save = new ActionButton("drill-save", this::save);
    start = new ActionButton("drill-try", this::startTestRun);
    verdict.setId("drill-verdict");
    verdict.setWrapText(true);
    verdict.setMinHeight(Region.USE_PREF_SIZE);
    verdict.setOnAction(e -> goToError());
    status = new SaveStatus("drill-editor", saver, i18n);
    FlowPane tools =
        Boxes.flow(
            "drill-tools",
            create,
            Labels.bound(i18n.bind(DrillMsg.EDIT_FROM), "muted"),
            from,
            open,
            asForm,
            save,
            start);
    VBox head = Boxes.column("drill-content", tools, verdict, status);
    setTop(head);
    setCenter(new VirtualizedScrollPane<>(area));
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          from.setConverter(Converters.of(this::titleOf));
          refresh();
        });
    validateText();
  }

  private String titleOf(ListEntry entry) {
    return entry.drill().title().in(i18n.language());
  }

  /** Updates the editor while it is visible. */
  public void show() {
    drills.refresh();
    refresh();
  }

  /** Replaces the text. */
  public void edit(String text) {
    area.replaceText(text);
    area.getUndoManager().forgetHistory();
    area.moveTo(0);
    area.requestFollowCaret();
  }

  /** Continues where the form left off. */
  void edit(DrillDraft draft) {
    edit(draft.text());
    shownDraft = draft;
    refresh();
    area.requestFocus();
  }

  public String text() {
    return area.getText();
  }

  private void open() {
    ListEntry offer = from.getValue();
    if (offer != null) {
      edit(offer.drill().text());
      saver.open(offer.drill().text());
      area.requestFocus();
    }
  }

  private void save() {
    if (isValid()) {
      saver.save(area.getText());
    }
  }

  private boolean isValid() {
    return !area.getText().isBlank() && (diagnostic == null || !diagnostic.isError());
  }

  private String describe(Diagnostic first) {
    Object words = first.isError() ? first.words() : Text.of(CheckMsg.WARNING, first.words());
    String text = i18n.text(DrillMsg.EDIT_MISTAKE, first.line(), first.column(), words);
    return diagnosticCount == 1 ? text : i18n.text(CheckMsg.AND_MORE, text, diagnosticCount - 1);
  }

  private void startTestRun() {
    DrillFiles.tryParse(area.getText()).ifPresent(saver::start);
  }

  private void goToError() {
    Diagnostic at = diagnostic;
    if (at != null) {
      int paragraph = Math.clamp(at.line() - 1L, 0, area.getParagraphs().size() - 1);
      int column = Math.clamp(at.column() - 1L, 0, area.getParagraphLength(paragraph));
      area.moveTo(paragraph, column);
      area.requestFollowCaret();
      area.requestFocus();
    }
  }

  private void onKeyPressed(KeyEvent e) {
    if (Keystrokes.isShortcut(e, KeyCode.S)) {
      save();
      e.consume();
    } else if (e.getCode() == KeyCode.TAB && !e.isShiftDown() && Keystrokes.isPlain(e)) {
      area.replaceSelection("  ");
      e.consume();
    }
  }

  private void validateText() {
    saver.onEdited();
    shownDraft = null;
    Diagnostic before = diagnostic;
    List<Diagnostic> all = area.getText().isBlank() ? List.of() : FileCheck.ofDrill(area.getText());
    diagnosticCount = all.size();
    diagnostic = all.stream().min(Comparator.comparing(each -> !each.isError())).orElse(null);
    redrawGutter(before);
    redrawGutter(diagnostic);
    refresh();
  }

  private void redrawGutter(@Nullable Diagnostic at) {
    if (at != null && at.line() <= area.getParagraphs().size()) {
      area.recreateParagraphGraphic(at.line() - 1);
    }
  }

  private Node gutter(int paragraph) {
    Diagnostic at = diagnostic;
    return new Gutter(paragraph + 1, at != null && at.line() == paragraph + 1, "drill-mistake-in-");
  }

  private void refresh() {
    if (!drills.entries().equals(offers)) {
      int chosen = from.getSelectionModel().getSelectedIndex();
      offers = drills.entries();
      from.getItems().setAll(offers);
      from.getSelectionModel().select(Math.max(0, Math.min(chosen, offers.size() - 1)));
    }
    boolean blank = area.getText().isBlank();
    Diagnostic at = diagnostic;
    boolean valid = isValid();
    verdict.setText(
        blank
            ? i18n.text(DrillMsg.EDIT_EMPTY)
            : at == null ? i18n.text(DrillMsg.EDIT_SOUND) : describe(at));
    verdict.setDisable(at == null);
    verdict.pseudoClassStateChanged(ERROR, at != null && at.isError());
    status.show(null);
    create.show(i18n, DrillFormMsg.NEW, DrillFormMsg.NEW_MEANS, true);
    boolean fitsForm = valid || shownDraft != null;
    DrillMsg obstacle = blank ? DrillMsg.EDIT_EMPTY : DrillMsg.EDIT_CANNOT;
    asForm.show(
        i18n, DrillFormMsg.AS_FORM, fitsForm ? DrillFormMsg.AS_FORM_MEANS : obstacle, fitsForm);
    open.show(i18n, DrillMsg.EDIT_OPEN, DrillMsg.EDIT_OPEN_MEANS, from.getValue() != null);
    DrillMsg saving = saver.isSaved() ? DrillMsg.EDIT_SAVED : DrillMsg.EDIT_SAVE_MEANS;
    save.show(
        i18n, DrillMsg.EDIT_SAVE, valid ? saving : DrillMsg.EDIT_CANNOT, valid && !saver.isSaved());
    start.show(i18n, DrillMsg.EDIT_TRY, valid ? DrillMsg.START_MEANS : DrillMsg.EDIT_CANNOT, valid);
  }
}
