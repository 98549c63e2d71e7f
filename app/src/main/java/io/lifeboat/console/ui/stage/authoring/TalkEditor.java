package io.lifeboat.console.ui.stage.authoring;

import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.ExportJob;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.application.training.authoring.TalkLibrary;
import io.lifeboat.console.application.training.authoring.TalkRehearsal;
import io.lifeboat.console.application.training.authoring.TalkStudio;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.animation.PauseTransition;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextArea;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/** Edits one talk as a list of parts or as JSON, rehearses each version, and exports it. */
public final class TalkEditor extends StackPane {
  private static final Duration TYPING = Duration.millis(700);

  /** Of a rehearsal. The command line prints all. */
  private static final int MAX_LINES = 4;

  private final ViewContext context;
  private final I18n i18n;
  private final FilePicker files;
  private final TalkStudio studio;
  private final TalkDocument document;
  private final PartsForm form;
  private final TextArea json = new TextArea();
  private final ToggleButton asJson = new ToggleButton();
  private final PauseTransition typing = new PauseTransition(TYPING);
  private final Confirmation question;
  private final Label problem = Labels.withId(Labels.wrapping(), "talk-problem");
  private final Label rehearsal = Labels.withId(Labels.wrapping(), "talk-rehearsal");
  private final Label exported = Labels.withId(Labels.wrapping(), "talk-exported");
  private final ProgressBar progress = new ProgressBar();
  private final Label place = Boxes.stretched(Labels.plain("muted"));
  private final Button export;
  private final Button present;
  private int rehearsals;
  private String shownText = "";
  private boolean mayDropComments;
  private boolean hasFailed;

  /**
   * @param demonstrate puts the talk on the stage
   */
  public TalkEditor(
      ViewContext context,
      FilePicker files,
      TalkStudio studio,
      TalkDocument document,
      Consumer<Demo> demonstrate,
      Runnable close) {
    this.context = context;
    this.i18n = context.i18n();
    this.files = files;
    this.studio = studio;
    this.document = document;
    setId("talk-editor");
    getStyleClass().add("overlay");
    form = new PartsForm(i18n, files, document, this::saveFromForm);
    question = new Confirmation("talk-ask", i18n);
    json.setId("talk-json");
    json.setAccessibleText(i18n.text(TalkMsg.AS_JSON));
    json.textProperty().subscribe(typing::playFromStart);
    typing.setOnFinished(_ -> saveJson());
    Buttons.withText(asJson, "talk-as-json", i18n.bind(TalkMsg.AS_JSON))
        .setOnAction(_ -> {
          saveTyped();
          showMode();
        });
    export = Buttons.of("talk-export", this::exportOrCancel);
    present =
        Buttons.of(
            "talk-present",
            i18n.bind(TalkMsg.PRESENT),
            () -> withSavedTalk(demo -> present(demo, demonstrate)),
            "accent");
    progress.setId("talk-progress");

    place.setTooltip(new Tooltip(document.file().toString()));
    HBox last =
        Boxes.centredRow(
            8,
            Boxes.uncut(asJson),
            place,
            Boxes.uncut(export),
            Boxes.uncut(Buttons.of("talk-close", i18n.bind(TalkMsg.CLOSE), close)),
            Boxes.uncut(present));
    VBox.setVgrow(form, Priority.ALWAYS);
    VBox.setVgrow(json, Priority.ALWAYS);
    VBox box =
        Boxes.column(
            "overlay-box",
            form,
            json,
            question,
            problem,
            rehearsal,
            Boxes.centredRow(8, Boxes.uncut(progress), exported),
            last);
    box.setMinSize(0, 0);
    getChildren().add(box);
  }

  public TalkDocument document() {
    return document;
  }

  /** Shows the file as it is now, with this part selected. */
  public void open(int number) {
    boolean hasUnsavedJson = !json.getText().equals(shownText);
    document.reload();
    form.show(form.hasUnsavedWords() ? form.parts().number() : number);
    if (!hasUnsavedJson && !form.hasUnsavedWords()) {
      showProblem(Optional.empty());
      showText();
    }
    rehearse();
    showMode();
    poll();
    applyCss();
    (asJson.isSelected() ? json : form.parts()).requestFocus();
  }

  /** Called a few times a second. Follows the export, and changes that were made elsewhere. */
  public void poll() {
    if (json.getText().equals(shownText) && !form.hasUnsavedWords() && document.reload()) {
      form.show(form.parts().number());
      afterSaving(Optional.empty());
    }
    Optional<ExportJob> job = studio.exportOf(document.file());
    place.setText(
        document.demo().map(demo -> i18n.text(TalkMsg.LENGTH, demo.minutes()) + " · ").orElse("")
            + i18n.text(TalkMsg.SAVED_IN, document.file().getFileName()));
    boolean isExporting = job.filter(ExportJob::isRunning).isPresent();
    Labels.showOrHide(exported, i18n, job.map(ExportJob::status).orElse(null));
    Labels.setShown(progress, isExporting);
    progress.setProgress(job.map(ExportJob::progress).orElse(0.0));
    export.setText(i18n.text(isExporting ? TalkMsg.CANCEL_EXPORT : TalkMsg.EXPORT));
    export.setDisable(!isExporting && document.problem().isPresent());
    present.setDisable(document.problem().isPresent());
  }

  /** Saves what waits for a pause in the typing. Returns why some of it is not saved, or empty. */
  public Optional<String> saveTyped() {
    form.saveTyped();
    saveJson();
    boolean isSaved = !form.hasUnsavedWords() && json.getText().equals(shownText);
    return isSaved
        ? Optional.empty()
        : Optional.of(
            problem.isVisible()
                ? problem.getText()
                : i18n.text(TalkMsg.NOT_SAVED, Text.of(TalkMsg.DROPS_COMMENTS)));
  }

  private void showMode() {
    boolean isForced = !document.hasParts() || !json.getText().equals(shownText);
    asJson.setSelected(asJson.isSelected() || isForced);
    asJson.setDisable(isForced);
    Labels.setShown(json, asJson.isSelected());
    Labels.setShown(form, !asJson.isSelected());
  }

  private void saveFromForm(Supplier<Optional<Text>> change) {
    if (mayDropComments || !document.hasComments()) {
      afterSaving(change.get());
    } else {
      question.ask(
          Text.of(TalkMsg.DROPS_COMMENTS),
          TalkMsg.DROP_COMMENTS,
          () -> {
            mayDropComments = true;
            afterSaving(change.get());
          });
    }
  }

  private void saveJson() {
    typing.stop();
    if (json.getText().equals(shownText)) {
      showMode();
      return;
    }
    String known = document.text();
    Optional<Text> refusal = document.replace(json.getText());
    if (refusal.isPresent() && known.equals(document.text())) {
      showProblem(refusal);
      showMode();
    } else {
      form.show(form.parts().number());
      afterSaving(refusal);
    }
  }

  private void afterSaving(Optional<Text> refusal) {
    showProblem(refusal);
    if (showText()) {
      rehearse();
    }
    showMode();
  }

  /** Returns whether it has changed. The area knows only one kind of line end. */
  private boolean showText() {
    String text = document.text().replace("\r\n", "\n");
    boolean hasChanged = !text.equals(shownText);
    if (!text.equals(json.getText())) {
      json.setText(text);
    }
    shownText = json.getText();
    return hasChanged;
  }

  private void showProblem(Optional<Text> refusal) {
    Labels.showOrHide(problem, i18n, refusal.or(document::problem).orElse(null));
  }

  private void rehearse() {
    CompletableFuture<TalkRehearsal> next = document.demo().map(studio::rehearse).orElse(null);
    int number = ++rehearsals;
    showRehearsal(next == null ? List.of() : List.of(Text.of(TalkMsg.REHEARSING)), Set.of());
    if (next != null) {
      var _ = next.whenComplete((_, _) -> FxThread.later(() -> onRehearsed(number, next)));
    }
  }

  private void onRehearsed(int number, CompletableFuture<TalkRehearsal> result) {
    if (number != rehearsals) {
      return;
    }
    switch (result.state()) {
      case SUCCESS ->
          showRehearsal(
              result.resultNow().lines(),
              result.resultNow().failures().stream()
                  .map(TalkRehearsal.Finding::part)
                  .collect(Collectors.toSet()));
      case FAILED ->
          showRehearsal(
              List.of(Text.of(TalkMsg.REHEARSAL_BROKEN, result.exceptionNow().toString())),
              Set.of());
      case CANCELLED, RUNNING -> showRehearsal(List.of(), Set.of());
    }
  }

  private void showRehearsal(List<Text> lines, Set<Integer> failed) {
    Messages messages =
        document
            .demo()
            .map(demo -> i18n.messages().forSystem(demo.cluster().apply(0).system()))
            .orElse(i18n.messages());
    Labels.showOrHide(
        rehearsal,
        lines.stream().limit(MAX_LINES).map(messages::format).collect(Collectors.joining("\n")));
    hasFailed = !failed.isEmpty();
    Labels.setTroubled(rehearsal, hasFailed);
    form.parts().markFailed(failed);
  }

  private void withSavedTalk(Consumer<Demo> action) {
    if (saveTyped().isEmpty() && document.problem().isEmpty()) {
      document.demo().ifPresent(action);
    }
  }

  private void present(Demo demo, Consumer<Demo> demonstrate) {
    if (hasFailed) {
      question.ask(
          Text.of(TalkMsg.PRESENT_FAILED), TalkMsg.PRESENT_ANYWAY, () -> demonstrate.accept(demo));
    } else {
      demonstrate.accept(demo);
    }
  }

  private void exportOrCancel() {
    studio
        .exportOf(document.file())
        .filter(ExportJob::isRunning)
        .ifPresentOrElse(ExportJob::cancel, () -> withSavedTalk(this::startExport));
    poll();
  }

  private void startExport(Demo demo) {
    Optional<Path> target =
        files.save(
            getScene().getWindow(),
            i18n.text(TalkMsg.EXPORT_KIND),
            ".html",
            TalkLibrary.nameOf(document.file()) + ".html");
    try {
      if (target.isPresent()) {
        studio.export(
            demo, target.get(), i18n.language(), context.appearance().theme() == Theme.DARK);
      }
    } catch (IOException e) {
      showProblem(Optional.of(Text.of(TalkMsg.EXPORT_FAILED, FileErrorText.of(e))));
    }
  }
}
