package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.files.NativeFilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.shell.StageDialogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import javafx.application.Platform;
import org.jspecify.annotations.Nullable;

/** Shows a recording in the console without starting a cluster. */
public final class RecordingApplication {

  private final Path file;
  private final Recordings recordings;
  private final PreferencesStore preferencesStore;
  private final @Nullable Language language;
  private final @Nullable ThemeChoice theme;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile int exitCode = ConsoleApplication.NOT_STARTED;

  /**
   * @param recordings the recordings to list
   * @param language the language for this run, or null for the saved one
   * @param theme the theme for this run, or null for the saved one
   */
  public RecordingApplication(
      Path file,
      Recordings recordings,
      PreferencesStore preferencesStore,
      @Nullable Language language,
      @Nullable ThemeChoice theme) {
    this.file = file;
    this.recordings = recordings;
    this.preferencesStore = preferencesStore;
    this.language = language;
    this.theme = theme;
  }

  /**
   * Opens the window and returns when it has been closed.
   *
   * @return the exit code
   */
  public int run() {
    Preferences chosen =
        preferencesStore.load(Locale.getDefault()).preferences().withOverrides(language, theme);
    try {
      ToolkitLifecycle.startup(() -> open(chosen));
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return exitCode;
  }

  private void open(Preferences preferences) {
    Platform.setImplicitExit(false);
    Fonts.load();
    RecordingWindows windows =
        new RecordingWindows(
            recordings,
            new NativeFilePicker(),
            () -> null,
            (path, e) -> showOpenError(preferences, e),
            () -> exit(true));
    UncaughtErrorLogger errors =
        new UncaughtErrorLogger(error -> FxThread.run(() -> show(error, windows, preferences)));
    Thread.setDefaultUncaughtExceptionHandler(errors);
    Thread.currentThread().setUncaughtExceptionHandler(errors);
    windows.open(file, preferences);
  }

  /** The dialog takes the theme and language of the first window, if there is one yet. */
  private void show(Throwable error, RecordingWindows windows, Preferences preferences) {
    RecordingWindows.OpenWindow first =
        windows.openWindows().isEmpty() ? null : windows.openWindows().getFirst();
    I18n i18n = first == null ? new I18n(preferences.language()) : first.i18n();
    StageDialogs dialogs = new StageDialogs();
    dialogs.setOwner(() -> first == null ? null : first.stage(), i18n);
    String headline = i18n.text(UiMsg.ERROR_UNCAUGHT_REPLAY);
    dialogs.showError(
        Failure.CONSOLE.code(),
        headline,
        String.valueOf(error),
        () -> {
          if (windows.openWindows().isEmpty()) {
            exit(false);
          }
        });
  }

  private void showOpenError(Preferences preferences, IOException e) {
    StageDialogs dialogs = new StageDialogs();
    I18n i18n = new I18n(preferences.language());
    dialogs.setOwner(() -> null, i18n);
    dialogs.showError(
        Failure.OPEN_RECORDING.code(),
        i18n.text(UiMsg.ERROR_OPEN_RECORDING),
        String.valueOf(e.getMessage()),
        () -> exit(false));
  }

  private void exit(boolean wasOpen) {
    exitCode = wasOpen ? ConsoleApplication.ENDED : ConsoleApplication.NOT_STARTED;
    ToolkitLifecycle.exit();
    ended.countDown();
  }
}
