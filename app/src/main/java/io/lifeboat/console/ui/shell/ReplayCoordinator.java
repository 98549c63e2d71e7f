package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.shell.replay.LiveReplay;
import io.lifeboat.console.ui.shell.replay.ReplayBar;
import io.lifeboat.console.ui.shell.replay.ReplayController;
import io.lifeboat.console.ui.shell.replay.ReplayKeyHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/** Manages replay of a recording, or of the live run while the display is frozen. */
final class ReplayCoordinator {
  private final Node root;
  private final Pane foot;
  private final ViewContext context;
  private final Display display;
  private final I18n i18n;
  private final BooleanSupplier keysElsewhere;
  private @Nullable ReplayBar bar;
  private @Nullable ReplayKeyHandler keys;
  private final @Nullable LiveReplay live;
  private final boolean recording;

  /**
   * Plays a viewer's recording, or lets other users rewind the live run.
   *
   * @param keysElsewhere whether another control currently has the keyboard
   */
  ReplayCoordinator(
      ViewContext context,
      WindowRole role,
      @Nullable LiveReplay live,
      Node root,
      Pane foot,
      BooleanSupplier keysElsewhere) {
    this.context = context;
    this.live = live;
    this.root = root;
    this.foot = foot;
    this.keysElsewhere = keysElsewhere;
    display = context.display();
    i18n = context.i18n();
    recording = role instanceof WindowRole.Viewer;
    if (role instanceof WindowRole.Viewer viewer) {
      addReplayBar(viewer.replay());
    } else if (live != null) {
      display.frozenProperty().subscribe((_, isFrozen) -> addLiveBar(live, isFrozen));
    }
  }

  /** The bar of a live run is created on first use. */
  private void addLiveBar(LiveReplay controller, boolean isFrozen) {
    if (isFrozen && bar == null) {
      ReplayBar added = addReplayBar(controller);
      added.visibleProperty().bind(display.frozenProperty());
      added.managedProperty().bind(display.frozenProperty());
    }
  }

  private ReplayBar addReplayBar(ReplayController controller) {
    ReplayBar added =
        new ReplayBar(i18n, context.appearance(), controller, context.navigator()::showMessage);
    bar = added;
    foot.getChildren().addFirst(added);
    keys = new ReplayKeyHandler(root, added, keysElsewhere);
    return added;
  }

  private @Nullable ReplayBar visibleBar() {
    ReplayBar known = bar;
    return known != null && known.isVisible() && keys != null ? known : null;
  }

  /** Whether the displayed alarms are historical. */
  boolean isShowingHistory() {
    if (recording) {
      context.navigator().showMessage(i18n.text(ReplayMsg.ALARMS_OVER));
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
          .forEach((name, run) ->
              all.add(new PaletteEntry(i18n.text(name), "", shown.shortcutText(name), true, run)));
    }
    return all;
  }
}
