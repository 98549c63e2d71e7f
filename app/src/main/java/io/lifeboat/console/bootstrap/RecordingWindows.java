package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.recording.RecordingLock;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.archive.RecordingsController;
import io.lifeboat.console.application.recording.replay.RecordedCluster;
import io.lifeboat.console.application.recording.replay.RecordingIndex;
import io.lifeboat.console.application.recording.replay.ReplayPlayer;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.recordings.RecordingsView;
import io.lifeboat.console.ui.shell.ConsoleWindow;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowServices;
import io.lifeboat.console.ui.shell.WindowSetup;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.replay.RecordingReplay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the windows that replay recordings. Each has a player and no cluster. Confined to the
 * JavaFX thread.
 */
public final class RecordingWindows implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RecordingWindows.class);
  private static final double OFFSET = 56;

  private final Recordings recordings;
  private final FilePicker files;
  private final Supplier<@Nullable Stage> live;
  private final BiConsumer<Path, IOException> refused;
  private final Runnable whenLastClosed;
  private final List<OpenWindow> opened = new ArrayList<>();

  /** A recording's window and the resources that close with it. */
  public record OpenWindow(
      Stage stage,
      ConsoleWindow window,
      ReplayPlayer player,
      I18n i18n,
      Appearance appearance,
      Runnable end) {}

  /**
   * @param recordings the recordings to list
   * @param live the live console's window, or null if there is none
   * @param refused notified when a file cannot be opened
   * @param whenLastClosed called when the last recording window has closed
   */
  public RecordingWindows(
      Recordings recordings,
      FilePicker files,
      Supplier<@Nullable Stage> live,
      BiConsumer<Path, IOException> refused,
      Runnable whenLastClosed) {
    this.recordings = recordings;
    this.files = files;
    this.live = live;
    this.refused = refused;
    this.whenLastClosed = whenLastClosed;
  }

  /** Opens a recording asynchronously in a separate window. */
  public void open(Path file, Preferences preferences) {
    open(file, preferences, null);
  }

  /** Opens a trainee's recording that is still growing, and stays at its end. */
  public void follow(Path file, String trainee, Preferences preferences) {
    opened.stream()
        .filter(each -> each.player().file().equals(file))
        .findFirst()
        .ifPresentOrElse(each -> each.stage().toFront(), () -> open(file, preferences, trainee));
  }

  private void open(Path file, Preferences preferences, @Nullable String trainee) {
    boolean follows = trainee != null;
    Thread.ofVirtual()
        .name("open-recording")
        .start(() -> {
          RecordingLock lock = recordings.lock(file);
          try {
            ReplayPlayer player =
                ReplayPlayer.of(
                    file,
                    follows ? RecordingIndex.open(file, true) : RecordingIndex.openPaused(file));
            if (follows) {
              player.seekToEnd();
            } else {
              player.seekToFirstLeader();
            }
            FxThread.later(() -> show(player, lock, preferences, trainee));
          } catch (IOException e) {
            lock.close();
            log.warn("{} cannot be opened", file.getFileName(), e);
            FxThread.later(() -> refused.accept(file, e));
          }
        });
  }

  private RecordingsController createController() {
    return new RecordingsController(
        recordings, work -> Thread.ofVirtual().name("recordings").start(work), FxThread::later);
  }

  /**
   * Creates the list of recordings.
   *
   * @param preferences those of a window that the list opens
   */
  public RecordingsView createListView(I18n i18n, Supplier<Preferences> preferences) {
    return new RecordingsView(
        i18n, createController(), files, file -> open(file, preferences.get()));
  }

  private void show(
      ReplayPlayer player, RecordingLock lock, Preferences preferences, @Nullable String trainee) {
    I18n i18n = new I18n(preferences.language());
    Appearance appearance =
        new Appearance(WindowPreferences.theme(preferences.theme()), preferences.textScale());
    Display display = new Display(player.latest());
    display.apply(preferences);
    CommandService commands =
        CommandService.ofRecording(new RecordedCluster(player::latest), player::latest);
    Stage stage = new Stage();
    Stage console = live.get();
    String name = trainee == null ? String.valueOf(player.file().getFileName()) : trainee;
    RecordingsController reports = createController();
    WindowRole viewer =
        new WindowRole.Viewer(
            new RecordingReplay(
                player, format -> exportReport(reports, player.file(), format, stage, i18n)),
            new RecordingOrigin(
                name, trainee != null, console == null ? null : () -> backToLive(stage, console)));
    WindowServices services =
        new WindowServices(
            new WindowServices.ClusterAccess(
                player::latest, commands, _ -> false, new RecentFacts(), null),
            files,
            () -> createListView(i18n, () -> preferences),
            null);
    ConsoleWindow window =
        new ConsoleWindow(WindowSetup.of(viewer), services, display, i18n, appearance);
    reports.setOnChange(() -> window.showMessage(i18n.text(reports.message())));
    stage.getIcons().setAll(WindowIcons.load());
    new WindowPreferences(i18n, appearance, display, window).restorePosition(stage, preferences);
    Stage below = opened.isEmpty() ? console : opened.getLast().stage();
    OpenWindow openWindow =
        new OpenWindow(
            stage,
            window,
            player,
            i18n,
            appearance,
            () -> {
              window.stop();
              player.close();
              lock.close();
            });
    opened.add(openWindow);
    stage.setOnCloseRequest(e -> close(openWindow));
    if (below != null) {
      stage.setMaximized(false);
    }
    window.show(stage);
    if (below != null) {
      cascade(stage, below);
    }
    player.index().resume();
  }

  /** Leaves the top and the left edge of another window in sight, as far as the screen allows. */
  private static void cascade(Stage stage, Stage below) {
    Rectangle2D screen =
        Screen.getScreensForRectangle(
                below.getX(), below.getY(), below.getWidth(), below.getHeight())
            .stream()
            .findFirst()
            .orElse(Screen.getPrimary())
            .getVisualBounds();
    stage.setWidth(Math.max(stage.getMinWidth(), below.getWidth() - OFFSET));
    stage.setHeight(Math.max(stage.getMinHeight(), below.getHeight() - OFFSET));
    stage.setX(
        Math.max(
            screen.getMinX(),
            Math.min(below.getX() + OFFSET, screen.getMaxX() - stage.getWidth())));
    stage.setY(
        Math.max(
            screen.getMinY(),
            Math.min(below.getY() + OFFSET, screen.getMaxY() - stage.getHeight())));
  }

  private void backToLive(Stage from, Stage console) {
    openWindows().stream().filter(window -> window.stage.equals(from)).forEach(this::close);
    console.setIconified(false);
    console.toFront();
    console.requestFocus();
  }

  private void exportReport(
      RecordingsController recordings, Path file, ReportFormat format, Stage owner, I18n i18n) {
    String name = Recordings.stem(file);
    files
        .save(owner, i18n.text(RecordingMsg.REPORT), format.suffix(), name + format.suffix())
        .ifPresent(to -> recordings.writeReport(file, format, i18n.language(), to));
  }

  private void close(OpenWindow window) {
    if (opened.remove(window)) {
      window.end.run();
      window.stage.hide();
      if (opened.isEmpty()) {
        whenLastClosed.run();
      }
    }
  }

  /** The open windows, oldest first. */
  public List<OpenWindow> openWindows() {
    return List.copyOf(opened);
  }

  @Override
  public void close() {
    openWindows().forEach(this::close);
  }
}
