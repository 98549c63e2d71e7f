package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.policy.ConsolePolicies;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.scenario.comparison.ComparisonRunner;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.fx.FxWatchdog;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.shell.ConsoleWindow;
import io.lifeboat.console.ui.shell.Dialogs;
import io.lifeboat.console.ui.shell.WindowServices;
import io.lifeboat.console.ui.shell.WindowSetup;
import io.lifeboat.console.ui.shell.replay.LiveReplay;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and wires the console's components. The window appears before the cluster starts. The
 * cluster starts off the JavaFX thread. The cluster, its store and its recording belong to the
 * caller, because they can outlive the window.
 */
public final class CompositionRoot {
  private static final Logger log = LoggerFactory.getLogger(CompositionRoot.class);
  private static final Duration PATIENCE = Duration.millis(300);

  private final Cluster cluster;
  private final Dialogs dialogs;
  private final ConsoleStore store;
  private final CommandService commands;
  private final I18n i18n;
  private final Appearance appearance;
  private final Display display;
  private final PolicyController policyController;
  private final ComparisonController comparisons;
  private final RunRecording recording;
  private final ConsoleWindow window;
  private final WindowPreferences windowPreferences;
  private final @Nullable LiveReplay live;
  private final @Nullable RecordingWindows recordings;
  private final FxWatchdog watchdog = new FxWatchdog();
  private final AtomicBoolean closing = new AtomicBoolean();
  private final UncaughtErrorLogger uncaught = new UncaughtErrorLogger(this::showUncaught);
  private volatile boolean refused;
  private Runnable quit = () -> {};
  private Runnable onStarted = () -> {};

  /**
   * The cluster in the window, with what outlives the window.
   *
   * @param store the state of the cluster, from {@link ConsoleStores}
   */
  public record Run(Cluster cluster, ConsoleStore store, RunRecording recording) {}

  /**
   * What a window uses outside its cluster.
   *
   * @param policies the file in which the versions of policies are kept
   * @param comparisons runs scenarios on separate clusters
   */
  public record Environment(
      Dialogs dialogs, FilePicker files, Path policies, ComparisonRunner comparisons) {}

  /** Wires a console; call on the JavaFX thread. */
  public CompositionRoot(
      Run run, WindowSetup setup, Environment environment, Preferences preferences) {
    FxThread.require();
    recording = run.recording;
    cluster = run.cluster;
    store = run.store;
    dialogs = environment.dialogs;
    Fonts.load();
    i18n = new I18n(preferences.language());
    appearance =
        new Appearance(WindowPreferences.theme(preferences.theme()), preferences.textScale());
    display = new Display(store.latest());
    display.apply(preferences);
    commands =
        ConsoleStores.isTraineeCluster(cluster)
            ? CommandService.ofTrainee(cluster, store::latest)
            : new CommandService(cluster, store::latest);
    ConsolePolicies deciding = new ConsolePolicies(store::latest, commands);
    policyController =
        PolicyController.of(
            FxThread::later, environment.policies, deciding, deciding::active, deciding);
    comparisons = ComparisonController.of(environment.comparisons, FxThread::later);
    Path file = recording.file();
    live = file == null ? null : new LiveReplay(file, display, commands);
    RecordingWindows replays = createRecordingWindows(environment.files);
    recordings = replays;
    WindowServices services =
        new WindowServices(
            new WindowServices.ClusterAccess(
                store::latest, commands, this::submitAlarmAction, store.recentFacts(), live),
            environment.files,
            replays == null
                ? null
                : () -> replays.createListView(i18n, () -> currentPreferences(preferences)),
            new WindowServices.Workbench(policyController, comparisons));
    window = new ConsoleWindow(setup, services, display, i18n, appearance);
    windowPreferences = new WindowPreferences(i18n, appearance, display, window);
    recording.addListeners(
        store::show,
        reason -> FxThread.later(() -> onRecordingFailed(reason)),
        warning -> FxThread.later(() -> window.showMessage(i18n.text(warning))));
  }

  private void onRecordingFailed(Text reason) {
    if (!closing.get()) {
      showError(Failure.RECORDING_STOPPED, i18n.text(reason));
    }
  }

  private @Nullable RecordingWindows createRecordingWindows(FilePicker files) {
    Recordings folder = recording.folder();
    return folder == null
        ? null
        : new RecordingWindows(
            folder,
            files,
            this::stage,
            (file, e) -> showError(Failure.OPEN_RECORDING, String.valueOf(e.getMessage())),
            () -> {});
  }

  /** The window that shows this console; null before it opens. */
  @Nullable Stage stage() {
    Scene scene = window.scene();
    return scene != null && scene.getWindow() instanceof Stage stage ? stage : null;
  }

  /** Other windows start in the language and the theme of this one. */
  Preferences currentPreferences(Preferences preferences) {
    return preferences
        .withLanguage(i18n.language())
        .withTextScale(appearance.normalTextScale())
        .withTheme(appearance.theme().isDark() ? ThemeChoice.DARK : ThemeChoice.LIGHT);
  }

  /** Use the cluster's logbook while it exists, so that the entry is recorded. */
  private boolean submitAlarmAction(AlarmAction action) {
    if (store.latest().phase() != ConsoleState.Phase.RUNNING) {
      return store.submit(action);
    }
    commands.submit(action.toLogbookCommand());
    return true;
  }

  public ConsoleWindow window() {
    return window;
  }

  public I18n i18n() {
    return i18n;
  }

  public Appearance appearance() {
    return appearance;
  }

  public Display display() {
    return display;
  }

  public ConsoleStore store() {
    return store;
  }

  WindowPreferences choices() {
    return windowPreferences;
  }

  Cluster cluster() {
    return cluster;
  }

  /** The service that sends all commands to the cluster. */
  CommandService commands() {
    return commands;
  }

  /** How often the JavaFX thread was late. */
  public FxWatchdog watchdog() {
    return watchdog;
  }

  /**
   * Shows the window first, so that the user can watch the cluster start. The cluster may already
   * be running.
   *
   * @param quit leaves this cluster; called when the cluster could not be started
   */
  public void open(Stage stage, Preferences preferences, Runnable quit) {
    this.quit = quit;
    windowPreferences.restorePosition(stage, preferences);
    window.show(stage);
    if (!preferences.tourSeen()) {
      window.startTour();
    }
    // Wait for the first frame, because the cluster's threads would delay it.
    FxThread.later(() ->
        cluster.start().whenComplete((done, error) -> FxThread.run(() -> onStartCompleted(error))));
  }

  /** Called on the JavaFX thread when every node takes part. */
  void setOnStarted(Runnable listener) {
    onStarted = listener;
  }

  private void onStartCompleted(@Nullable Throwable error) {
    if (closing.get()) {
      return;
    }
    if (error == null) {
      onStarted.run();
      return;
    }
    Throwable cause =
        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    Failure failure = Failure.of(cause);
    refused = true;
    log.error("{}: the cluster did not start", failure.code(), cause);
    // The console is useless without a cluster, so it leaves when the dialog is closed.
    dialogs.showError(
        failure.code(),
        i18n.text(failure.headline()),
        cause.getMessage() == null
            ? ""
            : i18n.text(DeploymentMsg.PLAIN, Phrases.toText(Phrase.of(cause))),
        quit);
  }

  /** Whether the cluster could not be started. */
  public boolean hasStartFailed() {
    return refused;
  }

  /** Shows a failure to the user. */
  void showError(Failure failure, String detail) {
    dialogs.showError(failure.code(), i18n.text(failure.headline()), detail, () -> {});
  }

  /** Shows the problems found in the saved settings. */
  public void showError(String headline, String detail) {
    dialogs.showError(Failure.SETTINGS.code(), headline, detail, () -> {});
  }

  /** Logs an uncaught error. Only the first one is shown to the user. */
  public void onUncaughtError(Thread thread, Throwable error) {
    uncaught.uncaughtException(thread, error);
  }

  private void showUncaught(Throwable error) {
    FxThread.run(() -> {
      if (!closing.get()) {
        dialogs.showError(
            Failure.CONSOLE.code(),
            i18n.text(UiMsg.ERROR_UNCAUGHT),
            String.valueOf(error),
            () -> {});
      }
    });
  }

  /**
   * Closes the window's components and stops drawing, without blocking the JavaFX thread.
   *
   * @param save keeps the user's choices, and may close the cluster; called off the JavaFX thread
   * @param whenDone called on the JavaFX thread
   */
  public void close(
      Stage stage, Preferences before, Consumer<Preferences> save, Runnable whenDone) {
    if (!closing.compareAndSet(false, true)) {
      return;
    }
    Preferences after = windowPreferences.capture(stage, before);
    window.abandonTour();
    policyController.saveDraft();
    if (live != null) {
      live.close();
    }
    if (recordings != null) {
      recordings.close();
    }
    PauseTransition patience = new PauseTransition(PATIENCE);
    patience.setOnFinished(e -> window.showClosing());
    patience.play();
    Thread.ofPlatform()
        .name("console-shutdown")
        .start(() -> {
          closeAll();
          save.accept(after);
          FxThread.run(() -> {
            patience.stop();
            window.stop();
            whenDone.run();
          });
        });
  }

  /** Cancels a running comparison when the process receives a signal. Safe to call twice. */
  void closeComparisons() {
    comparisons.close();
  }

  private void closeAll() {
    watchdog.close();
    policyController.close();
    comparisons.close();
  }
}
