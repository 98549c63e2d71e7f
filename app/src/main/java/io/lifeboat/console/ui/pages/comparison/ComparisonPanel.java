package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Runs one scenario against several clusters. The form is above the results. */
public final class ComparisonPanel extends BorderPane {
  public static final String ID = "comparison";

  private static final PseudoClass ERROR = PseudoClass.getPseudoClass("error");

  private final ComparisonController comparisons;
  private final ComparisonModel model;
  private final I18n i18n;
  private final FilePicker picker;
  private final ComparisonForm form;
  private final ActionButton run;
  private final ActionButton cancel;
  private final ActionButton open;
  private final ActionButton save;
  private final ProgressBar progress = new ProgressBar();
  private final Label status = Labels.wrapping();
  private final HBox statusLine = Boxes.centredRow(10, progress, status);
  private final Label empty;
  private final ResultView result;
  private final ScrollPane scroll;
  private boolean wasBusy;

  /**
   * Creates the panel.
   *
   * @param picker asks for files
   */
  public ComparisonPanel(
      ComparisonController comparisons, I18n i18n, Appearance appearance, FilePicker picker) {
    this.comparisons = comparisons;
    this.i18n = i18n;
    this.picker = picker;
    model = new ComparisonModel(comparisons, ComparisonForm.FIRST);
    setId("comparison");
    getStyleClass().add("comparison-panel");
    setMinSize(280, 150);
    run = new ActionButton("compare-run", () -> model.order().ifPresent(comparisons::run));
    cancel = new ActionButton("compare-cancel", comparisons::cancel);
    open = new ActionButton("compare-open", this::open);
    save = new ActionButton("compare-save", this::save);
    form =
        new ComparisonForm(
            model, i18n, new ActionButton[] {run, cancel, open, save}, this::refresh);
    status.setId("compare-status");
    status.setAccessibleRole(AccessibleRole.TEXT);
    HBox.setHgrow(status, Priority.ALWAYS);
    progress.setId("compare-progress");
    progress.setMinWidth(110);
    progress.accessibleTextProperty().bind(status.textProperty());
    statusLine.getStyleClass().add("compare-status");
    empty = Labels.bound(i18n.bind(ComparisonMsg.EMPTY), "empty-words");
    empty.setId("compare-empty");
    result = new ResultView(i18n, appearance);
    VBox content = Boxes.column("compare-content", empty, form, statusLine, result);
    scroll = LiveScrollPane.vertical(content, "detection-scroll");
    scroll.setId("compare-scroll");
    setCenter(scroll);
    comparisons.setOnChange(this::refresh);
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    refresh();
  }

  public static Page page(ViewContext context, ComparisonController comparisons, FilePicker files) {
    Lazy<ComparisonPanel> view =
        new Lazy<>(
            () -> new ComparisonPanel(comparisons, context.i18n(), context.appearance(), files));
    Panel panel = Panel.of(ID, ComparisonMsg.PANEL, view, (shown, _) -> shown.show());
    return new Page(panel.withHelp(GlossaryMsg.ABOUT_COMPARISON), MaterialDesignS.SCALE_BALANCE)
        .onlyOnceOpened()
        .withShortcut(ComparisonMsg.CMD_OPEN, () -> view.get().focusForm())
        .withShortcut(ComparisonMsg.RAFT_AND_PAXOS, () -> view.get().compareAlgorithms());
  }

  /** Updates the panel while it is visible. */
  public void show() {
    comparisons.summaries().load(this::refresh);
  }

  /** Focuses the start of the form. */
  public void focusForm() {
    form.focus();
  }

  /** Runs the chosen scenario with both algorithms. */
  public void compareAlgorithms() {
    if (!comparisons.isBusy()) {
      form.chooseAlgorithms();
      model.order().ifPresent(comparisons::run);
    }
  }

  private void open() {
    picker
        .open(getScene().getWindow(), i18n.text(ComparisonMsg.FILE_KIND), List.of(".json"))
        .ifPresent(comparisons::open);
  }

  private void save() {
    picker
        .save(getScene().getWindow(), i18n.text(ComparisonMsg.FILE_KIND), ".json", model.fileName())
        .ifPresent(comparisons::save);
  }

  private void refresh() {
    boolean busy = comparisons.isBusy();
    form.show(!busy);
    updateButton(run, ComparisonMsg.RUN, model.preview(), model.refusalReason());
    updateButton(
        cancel,
        ComparisonMsg.CANCEL,
        Text.of(ComparisonMsg.CANCEL_MEANS),
        model.canCancel() ? null : Text.of(ComparisonMsg.CANNOT_CANCEL));
    Text occupied = busy ? Text.of(ComparisonMsg.CANNOT_BUSY) : null;
    updateButton(open, ComparisonMsg.OPEN, Text.of(ComparisonMsg.OPEN_MEANS), occupied);
    updateButton(
        save,
        ComparisonMsg.SAVE,
        Text.of(ComparisonMsg.SAVE_MEANS),
        model.canSave() ? null : busy ? occupied : Text.of(ComparisonMsg.CANNOT_SAVE));
    Text text = model.status();
    status.setText(text == null ? "" : i18n.text(text));
    status.pseudoClassStateChanged(ERROR, model.isError());
    Labels.setShown(statusLine, text != null);
    double share = model.progressFraction();
    Labels.setShown(progress, share >= 0);
    progress.setProgress(Math.max(0, share));
    ComparisonResults results = comparisons.view();
    Labels.setShown(empty, results == null && !busy);
    Labels.setShown(result, results != null);
    if (results != null) {
      result.show(results);
      if (wasBusy && !busy && !results.rings().isEmpty()) {
        scrollToResult();
      }
    }
    wasBusy = busy;
  }

  /** Scrolls to the result, because the form is tall enough to push the rings out of view. */
  private void scrollToResult() {
    scroll.applyCss();
    scroll.layout();
    double hidden =
        scroll.getContent().getLayoutBounds().getHeight() - scroll.getViewportBounds().getHeight();
    scroll.setVvalue(hidden <= 0 ? 0 : Math.min(1, result.getLayoutY() / hidden));
  }

  private void updateButton(
      ActionButton button, ComparisonMsg name, Text means, @Nullable Text whyNot) {
    button.show(i18n.text(name), i18n.text(whyNot == null ? means : whyNot), whyNot == null);
  }
}
