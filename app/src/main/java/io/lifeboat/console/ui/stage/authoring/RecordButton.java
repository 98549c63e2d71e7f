package io.lifeboat.console.ui.stage.authoring;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.application.training.authoring.TalkLibrary;
import io.lifeboat.console.application.training.authoring.TalkRecording;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Labels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;

/** Starts and ends the recording of a talk on the free stage, and saves it after each part. */
public final class RecordButton extends Button {
  private final ViewContext context;
  private final TalkLibrary library;
  private final Supplier<StagePicture> picture;
  private final Consumer<Text> say;
  private final Consumer<Path> onRecorded;
  private @Nullable Take take;

  private record Take(TalkRecording recording, TalkDocument document) {}

  /**
   * @param isHealing whether a command is a step of <i>Heal all</i>
   * @param onRecorded receives the talk's file at the end
   */
  public RecordButton(
      ViewContext context,
      TalkLibrary library,
      Supplier<StagePicture> picture,
      Predicate<Command> isHealing,
      Consumer<Path> onRecorded) {
    this.context = context;
    this.library = library;
    this.picture = picture;
    this.onRecorded = onRecorded;
    say = text -> context.navigator().showMessage(context.i18n().text(text));
    setId("record-talk");
    setFocusTraversable(false);
    setMinWidth(USE_PREF_SIZE);
    setOnAction(_ -> toggle());
    context.actions().addOnSubmitted(command -> add(command, isHealing.test(command)));
    context.display().presentingProperty().subscribe(this::finish);
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  public void toggle() {
    if (take != null) {
      finish();
    } else {
      TalkRecording.findObstacle(context.display().latest()).ifPresentOrElse(say, this::start);
    }
  }

  private void start() {
    TalkRecording recording =
        new TalkRecording(
            context.display().latest(), picture.get(), context.i18n().messages(), nowMs());
    try {
      take = new Take(recording, new TalkDocument(library.add("talk", recording.text())));
      say.accept(Text.of(TalkMsg.RECORD_STARTED));
    } catch (IOException e) {
      say.accept(Text.of(TalkMsg.NOT_SAVED, FileErrorText.of(e)));
    }
  }

  private void add(Command command, boolean isHealing) {
    Take running = take;
    if (running != null) {
      ConsoleState state = context.display().latest();
      if (isHealing
          ? running.recording.addHealing(state, nowMs())
          : running.recording.add(command, state, nowMs())) {
        save(running);
      } else {
        say.accept(Text.of(TalkMsg.NOT_RECORDED, Actions.name(command)));
      }
    }
  }

  private void save(Take running) {
    running.document.replace(running.recording.text()).ifPresent(say);
  }

  private void finish() {
    Take running = take;
    if (running != null) {
      take = null;
      save(running);
      onRecorded.accept(running.document.file());
    }
  }

  /** Called ten times a second, with the sentence that the free stage shows. */
  public void show(Text caption) {
    Take running = take;
    if (running != null) {
      running.recording.observe(
          context.display().latest(), picture.get(), context.i18n().text(caption), nowMs());
    }
    Labels.setTroubled(this, running != null);
    setText(
        running == null
            ? context.i18n().text(TalkMsg.RECORD_KEY)
            : context.i18n().text(TalkMsg.RECORDING, running.recording.size()));
  }
}
