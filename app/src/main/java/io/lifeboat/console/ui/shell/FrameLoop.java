package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FrameClock;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.stage.Presentation;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.input.InputEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/**
 * Schedules a window's drawing. Each frame takes the latest state and advances animations. {@link
 * FrameRatePolicy} decides when the rest is drawn.
 */
final class FrameLoop {
  /** Even an idle cluster reports something this often. */
  private static final long FACT_GAP_MICROS = 100_000;

  private final Supplier<ConsoleState> states;
  private final Display display;
  private final ConsolePanels panels;
  private final ReplayCoordinator replay;
  private final HealingController healing;
  private final Presentation presentation;
  private final BooleanSupplier isSeen;
  private final Panel.Painter painter;
  private final FrameClock clock = new FrameClock(this::onFrame);
  private final FrameRatePolicy frameRate = new FrameRatePolicy();
  private long lastFrame;
  private long takenNanos;
  private @Nullable ConsoleState taken;

  /**
   * Creates a loop that draws nothing until it is started.
   *
   * @param states the latest state
   * @param isSeen whether any part of the window can be on a screen
   * @param painter draws all parts of the window
   */
  FrameLoop(
      Supplier<ConsoleState> states,
      Node root,
      Display display,
      ConsolePanels panels,
      ReplayCoordinator replay,
      HealingController healing,
      Presentation presentation,
      BooleanSupplier isSeen,
      Panel.Painter painter) {
    this.states = states;
    this.display = display;
    this.panels = panels;
    this.replay = replay;
    this.healing = healing;
    this.presentation = presentation;
    this.isSeen = isSeen;
    this.painter = painter;
    root.addEventFilter(InputEvent.ANY, e -> frameRate.recordInput(System.nanoTime()));
    panels
        .ring()
        .addEventFilter(MouseEvent.MOUSE_MOVED, e -> frameRate.recordRingHover(System.nanoTime()));
  }

  void start() {
    clock.start();
  }

  void stop() {
    clock.stop();
  }

  /** Whether something happened in the cluster a moment ago. */
  boolean hasRecentEvent(long now) {
    return frameRate.hasRecentEvent(now);
  }

  /** Whether costly panels omit the current drawing. */
  boolean shouldSkipCostlyPanels() {
    return frameRate.shouldSkipCostlyPanels();
  }

  private void onFrame(long now) {
    double seconds = lastFrame == 0 ? 0 : Math.min(0.1, (now - lastFrame) / 1e9);
    lastFrame = now;
    updateState(states.get());
    interpolate(now);
    healing.advance(now);
    if (!isSeen.getAsBoolean()) {
      clock.setAnimating(false);
      presentation.advanceDemo(now);
      return;
    }
    replay.onFrame();
    presentation.onFrame(now);
    ConsoleState shown = display.shown();
    frameRate.recordState(shown, now);
    boolean ring = panels.registry().isOnScreen(ClusterPage.ID);
    boolean plays = replay.isPlaying() || presentation.isReplaying();
    if (plays) {
      frameRate.recordInput(now);
    }
    boolean watched = plays || display.presentingProperty().get();
    double speed =
        replay.playbackSpeed() * presentation.playbackSpeed() * (plays ? 1 : shown.clock().pace());
    boolean moves =
        ring
            && panels
                .ring()
                .renderFrame(seconds, speed, watched || frameRate.shouldAnimateMessages(now));
    // The replay position follows the mouse while it is dragged.
    boolean dragged = replay.canStep() && frameRate.hasRecentInput(now);
    clock.setAnimating(moves || plays || dragged || presentation.isPointerMoving());
    if (frameRate.isDue(now)) {
      painter.show(shown, now);
    } else if (ring) {
      panels.ring().showImmediately(shown);
    }
  }

  /** In slow motion, facts are seconds apart, and timers would jump from one to the next. */
  private void interpolate(long now) {
    ConsoleState latest = taken;
    if (latest != null && latest.clock().isSlowed() && !latest.clock().isPaused()) {
      double micros = (now - takenNanos) / 1e3 * latest.clock().pace();
      display.update(latest.at(latest.nowMicros() + Math.clamp((long) micros, 0, FACT_GAP_MICROS)));
    }
  }

  /** Draws the latest state without waiting for the next frame. */
  void drawNow() {
    frameRate.recordFullRedraw();
    updateState(states.get());
    painter.show(display.shown(), System.nanoTime());
  }

  // A new state is a new object, and comparing deep states would cost more than drawing them.
  @SuppressWarnings("ReferenceEquality")
  private void updateState(ConsoleState latest) {
    if (latest != taken) {
      taken = latest;
      takenNanos = System.nanoTime();
      display.update(latest);
    }
  }
}
