package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.classroom.ClassFolder;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.files.NativeFilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.pages.classroom.ClassControllers;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a class to whichever session is in the window. Confined to the JavaFX thread, except
 * {@link #close}.
 */
final class Classroom implements AutoCloseable {
  private final InstructorClassController instructor;
  private final TraineeClassController trainee;
  private final RecordingWindows consoles;
  private final FilePicker files = new NativeFilePicker();

  private @Nullable CompositionRoot console;
  private Preferences preferences = Preferences.defaults(Locale.getDefault());

  /**
   * @param data the user's data folder
   * @param openDrill see {@link TraineeClassController.WindowControl#openDrill}
   */
  Classroom(Path data, BiPredicate<Drill, Long> openDrill) {
    Executor background = task -> Thread.ofPlatform().daemon().name("class").start(task);
    Path folder = ClassFolder.parentIn(data);
    consoles =
        new RecordingWindows(
            new Recordings(folder),
            files,
            () -> console == null ? null : console.stage(),
            (file, e) ->
                withConsole(
                    now -> now.showError(Failure.OPEN_RECORDING, String.valueOf(e.getMessage()))),
            () -> {});
    instructor = new InstructorClassController(folder, this::view, background, FxThread::later);
    trainee =
        new TraineeClassController(
            data.resolve("class-seats"),
            new TraineeClassController.WindowControl() {
              @Override
              public boolean openDrill(Drill drill, long seed) {
                return openDrill.test(drill, seed);
              }

              @Override
              public void setBlocked(boolean on) {
                withConsole(now -> now.window().setBlocked(on));
              }
            },
            background,
            FxThread::later);
  }

  private void view(Path recording, String name) {
    withConsole(now -> consoles.follow(recording, name, now.currentPreferences(preferences)));
  }

  private void withConsole(Consumer<CompositionRoot> action) {
    Optional.ofNullable(console).ifPresent(action);
  }

  ClassControllers controllers(DrillController drills) {
    return new ClassControllers(instructor, trainee, drills);
  }

  /** Connects the class to the window of a session that has not started yet, or has come back. */
  void attach(CompositionRoot next, Session session, Preferences chosen) {
    console = next;
    preferences = chosen;
    trainee.attach(session.drill(), session.recording().file(), session.recording()::close);
  }

  void join(String line, String name) {
    trainee.join(line, name);
  }

  /** Puts the last class on its page if it was interrupted, and returns whether it was. */
  boolean showInterrupted() {
    return instructor.viewInterrupted();
  }

  /** Closes the console, but asks first while trainees can be connected to it. */
  void confirmQuit(Runnable quit) {
    if (instructor.isOpen() && console != null) {
      console.window().confirm(Text.of(ClassMsg.QUIT_ASK), ClassMsg.QUIT, quit);
    } else {
      quit.run();
    }
  }

  /** Closes the windows that show trainees' consoles. */
  void closeWindows() {
    consoles.close();
  }

  /** Interrupts or leaves the class, which may take seconds. Safe to call twice. */
  @Override
  public void close() {
    trainee.close();
    instructor.close();
  }
}
