package io.lifeboat.console.ui.stage.speaker;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.training.speaker.NextClick;
import io.lifeboat.console.application.training.speaker.PreviewPace;
import io.lifeboat.console.application.training.speaker.ScreenChoice;
import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import io.lifeboat.console.application.training.speaker.SpeakerSheet;
import io.lifeboat.console.ui.kit.fx.Carets;
import io.lifeboat.console.ui.kit.fx.FrameClock;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.keys.KeyForwarding;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.stage.Presentation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.InvalidationListener;
import javafx.event.Event;
import javafx.event.EventHandler;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The speaker's window, for the length of one talk. A talk changes its cluster and with it the
 * stage's content, so each new stage is attached to the same window.
 */
public final class SpeakerWindow {
  /** Often enough for a clock. Wording the sheet in every frame would waste processor time. */
  private static final long SHEET_NANOS = 280_000_000L;

  /** The view fills a window of this size with text of the normal size. */
  private static final double WIDTH = 1060;

  private static final double HEIGHT = 540;

  private final Stage window = new Stage();
  private final Stage stage;
  private final Supplier<List<Area>> screens;
  private final WindowPlacer placer;
  private final ProjectorCover cover;
  private final SpeakerView view;
  private final Scene scene;
  private final FrameClock clock = new FrameClock(this::onFrame);
  private final InvalidationListener screenListener = _ -> FxThread.later(this::onScreensChanged);
  private final PreviewPace pace = new PreviewPace();
  private final EventHandler<Event> inputListener = _ -> pace.recordChange(System.nanoTime());
  private final EventHandler<KeyEvent> keyListener = this::onKey;
  private StageLink link;
  private int screenCount;
  private boolean showsView;
  private boolean isSwapped;
  private boolean isClosed;
  private long sheetNanos;
  private @Nullable Moment moment;
  private @Nullable Style style;

  /** What makes the picture of the stage out of date when it changes. */
  private record Moment(String place, NextClick next, long events, double width, double height) {}

  private record Style(Theme theme, double scale) {}

  /** Places the stage, and opens the view if there is a screen for it. */
  public SpeakerWindow(StageLink first) {
    this(first, WindowPlacer::screens);
  }

  /** The same on other screens than the system's. */
  public SpeakerWindow(StageLink first, Supplier<List<Area>> screens) {
    this.screens = screens;
    link = first;
    stage = (Stage) first.scene().getWindow();
    placer = new WindowPlacer(stage);
    cover = new ProjectorCover(stage);
    view = new SpeakerView(() -> link);
    scene = new Scene(view);
    Carets.stopBlinkingWhenUnfocused(scene);
    window.setScene(scene);
    for (Stage each : List.of(stage, window)) {
      each.addEventFilter(KeyEvent.KEY_PRESSED, inputListener);
      each.addEventFilter(KeyEvent.ANY, keyListener);
      each.addEventFilter(MouseEvent.MOUSE_RELEASED, inputListener);
    }
    window.setMinWidth(800);
    window.setMinHeight(480);
    window.getIcons().setAll(stage.getIcons());
    window.setOnCloseRequest(e -> {
      e.consume();
      toggle();
    });
    Screen.getScreens().addListener(screenListener);
    onScreensChanged();
  }

  /** Goes on with the stage of another cluster. Both windows stay where they are. */
  public void attach(StageLink next) {
    link = next;
    if (window.isShowing()) {
      view.takeOverlays();
    }
  }

  /** Places the windows again if a screen was plugged in or unplugged. */
  public void onScreensChanged() {
    List<Area> now = screens.get();
    int count = ScreenChoice.projector(now).isPresent() ? now.size() : 1;
    // A task bar that hides is a change too, and must not undo what the speaker has arranged.
    if (count != screenCount && !isClosed) {
      showsView |= count > Math.max(1, screenCount);
      screenCount = count;
      place();
    }
  }

  /** Opens or closes the view. */
  public void toggle() {
    showsView = !showsView;
    place();
  }

  /** Exchanges the screens of the stage and the view. Returns false if there is only one. */
  public boolean swap() {
    if (screenCount > 1) {
      isSwapped = !isSwapped;
      place();
    }
    return screenCount > 1;
  }

  private void place() {
    if (isClosed) {
      return;
    }
    ScreenChoice choice = ScreenChoice.of(screens.get(), showsView, isSwapped);
    Area area = choice.view();
    if (area == null) {
      hide();
      placer.place(choice, () -> {});
      return;
    }
    // A window that opens next to a full screen can make the window manager move either of them.
    placer.place(choice, () -> WindowPlacer.move(window, area));
    WindowPlacer.move(window, area);
    show(System.nanoTime());
    view.takeOverlays();
    cover.setEnabled(choice.isFullScreen());
    window.show();
    clock.start();
  }

  private void hide() {
    clock.stop();
    cover.setEnabled(false);
    link.overlays().moveToConsole();
    window.hide();
  }

  /** The window while it is open. */
  public Optional<Window> shown() {
    return window.isShowing() ? Optional.of(window) : Optional.empty();
  }

  /** Closes the view for good. */
  public void close() {
    isClosed = true;
    Screen.getScreens().removeListener(screenListener);
    stage.removeEventFilter(KeyEvent.KEY_PRESSED, inputListener);
    stage.removeEventFilter(KeyEvent.ANY, keyListener);
    stage.removeEventFilter(MouseEvent.MOUSE_RELEASED, inputListener);
    placer.stop();
    hide();
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Closes the view, and puts the stage's window back where it was before the talk. */
  public void closeAndRestore() {
    close();
    placer.restore();
  }

  /** Keys go to an open overlay or else to the stage, whichever window has the focus. */
  private void onKey(KeyEvent key) {
    boolean isInView = window.equals(key.getSource());
    if (window.isShowing() && link.overlays().isAnyOpen()) {
      KeyForwarding.send(key, link.overlays().inView());
    } else if (isInView && (key.getCode() == KeyCode.HOME || key.getCode() == KeyCode.END)) {
      key.consume();
      view.scrollNotes(key.getCode() == KeyCode.END);
    } else {
      KeyForwarding.send(key, link.scene().getRoot());
    }
  }

  private void onFrame(long now) {
    if (window.isIconified()) {
      return;
    }
    if (now - sheetNanos >= SHEET_NANOS) {
      show(now);
    }
    if (pace.isDue(now, link.presentation().showsRing())) {
      view.showStage();
    }
  }

  private void show(long now) {
    sheetNanos = now;
    restyle();
    window.setTitle(link.i18n().text(SpeakerMsg.WINDOW_TITLE));
    Presentation presentation = link.presentation();
    presentation
        .talk()
        .map(talk -> SpeakerSheet.of(talk, link.cover().get(), link.i18n().messages()))
        .ifPresent(sheet -> show(sheet, now));
  }

  private void show(SpeakerSheet sheet, long now) {
    view.show(sheet, now);
    ConsoleState state = link.display().shown();
    long events = state.droppedEventCount() + state.events().size();
    Moment next =
        new Moment(sheet.place(), sheet.next(), events, scene.getWidth(), scene.getHeight());
    if (!next.equals(moment)) {
      moment = next;
      pace.recordChange(now);
    }
  }

  /** The text grows with the window, because a speaker stands away from the screen. */
  private void restyle() {
    double fit = Math.min(window.getWidth() / WIDTH, window.getHeight() / HEIGHT);
    Style next =
        new Style(link.appearance().theme(), Math.clamp(Math.floor(fit * 10) / 10, 0.9, 3));
    if (!next.equals(style)) {
      style = next;
      Themes.apply(scene, next.theme, next.scale);
    }
  }
}
