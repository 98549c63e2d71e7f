package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.application.training.authoring.TalkStudio;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.StageChooser;
import io.lifeboat.console.ui.stage.authoring.RecordButton;
import io.lifeboat.console.ui.stage.authoring.TalkEditor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects the recording and the editor of talks to one window. */
final class OwnTalks implements StageChooser.OwnTalks {
  private static final long POLL_NANOS = 400_000_000;

  private final ViewContext context;
  private final Overlays overlays;
  private final FilePicker files;
  private final Presentation presentation;
  private final TalkStudio studio;
  private final Consumer<Demo> demonstrate;
  private final RecordButton recorder;
  private @Nullable TalkEditor editor;

  /** The file of the talk on the stage, as that talk knows it. */
  private @Nullable TalkDocument presented;

  private boolean wasEditing;
  private long polledNanos = System.nanoTime();

  /**
   * @param isHealing whether a command is a step of <i>Heal all</i>
   */
  OwnTalks(
      ViewContext context,
      Overlays overlays,
      FilePicker files,
      Presentation presentation,
      TalkStudio studio,
      Predicate<Command> isHealing,
      Consumer<Demo> demonstrate) {
    this.context = context;
    this.overlays = overlays;
    this.files = files;
    this.presentation = presentation;
    this.studio = studio;
    this.demonstrate = demonstrate;
    recorder =
        new RecordButton(context, studio.library(), presentation::picture, isHealing, this::edit);
    presentation.addControl(recorder);
  }

  /** Edits the talk on the stage. On the free stage, it starts or ends a recording. */
  void editOrRecord() {
    Optional<Talk> talk = presentation.talk();
    Path file = talk.map(it -> it.demo().file()).orElse(null);
    if (overlays.isFormOpen()) {
      return;
    } else if (!presentation.isActive()) {
      say(Text.of(TalkMsg.ONLY_ON_STAGE));
    } else if (talk.isEmpty()) {
      recorder.toggle();
    } else if (file == null) {
      say(Text.of(TalkMsg.SHIPPED_ONLY));
    } else {
      followFile(talk.get());
      edit(file, talk.get().number());
    }
  }

  @Override
  public List<TalkDocument> documents() {
    return studio.library().files().stream().map(TalkDocument::new).toList();
  }

  @Override
  public void record() {
    recorder.toggle();
  }

  @Override
  public void copy(Demo shipped) {
    try {
      edit(studio.library().addCopy(shipped.id()));
    } catch (IOException e) {
      say(Text.of(TalkMsg.NOT_SAVED, FileErrorText.of(e)));
    }
  }

  @Override
  public void edit(Path file) {
    edit(file, 1);
  }

  private void edit(Path file, int number) {
    if (editor == null || !editor.document().file().equals(file)) {
      editor =
          new TalkEditor(
              context, files, studio, new TalkDocument(file), this::present, overlays::close);
    }
    wasEditing = true;
    overlays.showForm(editor);
    editor.open(number);
  }

  private void present(Demo demo) {
    overlays.close();
    presented = null;
    demonstrate.accept(demo);
  }

  /** Called ten times a second, with the sentence that the free stage shows. */
  void show(Text caption, long nowNanos) {
    Labels.setShown(recorder, presentation.talk().isEmpty());
    if (presentation.isActive()) {
      recorder.show(caption);
    }
    boolean isEditing = editor != null && overlays.isShown(editor);
    if (editor != null && wasEditing && !isEditing) {
      editor.saveTyped().ifPresent(overlays.layer()::showMessage);
      studio.stopRehearsal();
    }
    wasEditing = isEditing;
    if (nowNanos - polledNanos >= POLL_NANOS) {
      polledNanos = nowNanos;
      if (editor != null && isEditing) {
        editor.poll();
      } else {
        presentation.talk().ifPresent(this::followFile);
      }
    }
  }

  private void followFile(Talk talk) {
    Path file = talk.demo().file();
    if (presented == null) {
      presented = file == null || !Files.isRegularFile(file) ? null : new TalkDocument(file);
    } else if (presented.reload()) {
      TalkDocument changed = presented;
      changed
          .problem()
          .ifPresentOrElse(
              this::say,
              () -> talk.replaceDemo(changed.demo().orElseThrow().withAuto(talk.demo().isAuto())));
    }
  }

  private void say(Text text) {
    overlays.layer().showMessage(context.i18n().text(text));
  }
}
