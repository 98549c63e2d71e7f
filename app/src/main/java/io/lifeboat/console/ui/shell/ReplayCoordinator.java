package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.shell.replay.LiveReplay;
import io.lifeboat.console.ui.shell.replay.RecordingReplay;
import io.lifeboat.console.ui.shell.replay.ReplayBar;
import io.lifeboat.console.ui.shell.replay.ReplayController;
import io.lifeboat.console.ui.shell.replay.ReplayKeyHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/** Manages replay of a recording, or of the live run while the display is frozen. */
final class ReplayCoordinator {
  private final Scene scene;
  private final Pane foot;
  private final Display display;
  private final I18n i18n;
  private final Appearance appearance;
  private final Consumer<String> showMessage;
  private final BooleanSupplier keysElsewhere;
  private @Nullable ReplayBar bar;
  private @Nullable ReplayKeyHandler keys;
  private @Nullable LiveReplay live;
  private boolean recording;

  /**
   * Creates an instance without a replay source.
   *
   * @param keysElsewhere whether another control currently has the keyboard
   */
  ReplayCoordinator(
      Scene scene,
      Pane foot,
      Display display,
      I18n i18n,
      Appearance appearance,
      Consumer<String> showMessage,
      BooleanSupplier keysElsewhere) {
    this.scene = scene;
    this.foot = foot;
    this.display = display;
    this.i18n = i18n;
    this.appearance = appearance;
    this.showMessage = showMessage;
    this.keysElsewhere = keysElsewhere;
  }

  /** Makes the window play this recording permanently. */
  void setRecording(RecordingReplay controller) {
    recording = true;
    addReplayBar(controller);
  }

  /** Enables rewinding of the live run. The bar is created on first use. */
  void setLiveReplay(LiveReplay controller) {
    live = controller;
    display
        .frozenProperty()
        .addListener(
            (o, was, is) -> {
              if (is && bar == null) {
                ReplayBar added = addReplayBar(controller);
                added.visibleProperty().bind(display.frozenProperty());
                added.managedProperty().bind(display.frozenProperty());
              }
            });
  }

  private ReplayBar addReplayBar(ReplayController controller) {
    ReplayBar added = new ReplayBar(i18n, appearance, controller, showMessage);
    bar = added;
    foot.getChildren().addFirst(added);
    keys = new ReplayKeyHandler(scene, added, keysElsewhere);
    return added;
  }

  private @Nullable ReplayBar visibleBar() {
    ReplayBar known = bar;
    return known != null && known.isVisible() && keys != null ? known : null;
  }

  /** Whether the displayed alarms are historical. */
  boolean isShowingHistory() {
    if (recording) {
      showMessage.accept(i18n.text(ReplayMsg.ALARMS_OVER));
    }
    return recording;
  }

  void togglePause() {
    ReplayBar known = bar;
    if (known != null && recording) {
      known.togglePlayback();
    } else {
      display.frozenProperty().set(!display.frozenProperty().get());
    }
  }

  /** The playback speed; 0 while paused. */
  double playbackSpeed() {
    ReplayBar known = bar;
    return known == null || !recording ? 1 : known.playbackSpeed();
  }

  /** Whether playback is running. */
  boolean isPlaying() {
    ReplayBar shown = visibleBar();
    return shown != null && shown.playbackSpeed() > 0;
  }

  /** Whether there is something to step through. */
  boolean canStep() {
    return visibleBar() != null;
  }

  void step(int by) {
    ReplayBar shown = visibleBar();
    if (shown != null) {
      shown.step(by);
    }
  }

  /** Called once a frame. */
  void onFrame() {
    if (live != null) {
      live.updateDisplay();
    }
    ReplayBar shown = visibleBar();
    if (shown != null) {
      shown.show();
    }
  }

  List<PaletteEntry> entries() {
    ReplayBar shown = visibleBar();
    List<PaletteEntry> all = new ArrayList<>();
    if (shown != null) {
      shown
          .commands()
          .forEach(
              (name, run) ->
                  all.add(
                      new PaletteEntry(i18n.text(name), "", shown.shortcutText(name), true, run)));
    }
    return all;
  }
}
