package io.lifeboat.console.ui.kit.fx;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import javafx.animation.AnimationTimer;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import org.jspecify.annotations.Nullable;

/**
 * Triggers a window's frames. A running {@link AnimationTimer} makes JavaFX paint 60 times a second
 * even without changes, so it is used only for animation with a graphics card. Without a card,
 * animation runs at 30 frames a second. An idle window is polled ten times a second.
 */
public final class FrameClock {
  private static final long CALM_NANOS = 100_000_000L;
  private static final long LIVELY_NANOS = 33_000_000L;

  private final LongConsumer frame;
  private final boolean hasGraphicsCard = Platform.isSupported(ConditionalFeature.SCENE3D);
  private final AtomicBoolean isFrameRequested = new AtomicBoolean();
  private final AnimationTimer pulses =
      new AnimationTimer() {
        @Override
        public void handle(long now) {
          frame.accept(System.nanoTime());
        }
      };
  private volatile boolean running;
  private volatile boolean lively;
  private @Nullable Thread thread;

  /**
   * Creates a stopped clock.
   *
   * @param frame called on the JavaFX thread with the time, {@link System#nanoTime}
   */
  public FrameClock(LongConsumer frame) {
    this.frame = frame;
  }

  public void start() {
    if (!running) {
      running = true;
      thread = Thread.ofPlatform().daemon().name("frame-clock").start(this::run);
    }
  }

  public void stop() {
    running = false;
    setAnimating(false);
    LockSupport.unpark(thread);
  }

  /** Sets whether an animation needs the high frame rate. */
  public void setAnimating(boolean next) {
    if (next == lively) {
      return;
    }
    lively = next;
    if (!hasGraphicsCard) {
      LockSupport.unpark(thread);
    } else if (next) {
      pulses.start();
    } else {
      pulses.stop();
    }
  }

  private void run() {
    while (running) {
      LockSupport.parkNanos(lively && !hasGraphicsCard ? LIVELY_NANOS : CALM_NANOS);
      // Keep one request pending at most, so that they do not pile up on a busy JavaFX thread.
      if (isFrameRequested.compareAndSet(false, true)) {
        FxThread.later(this::runFrame);
      }
    }
  }

  private void runFrame() {
    isFrameRequested.set(false);
    if (running && !(lively && hasGraphicsCard)) {
      frame.accept(System.nanoTime());
    }
  }
}
