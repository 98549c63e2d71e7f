package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.SlowMotion;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import org.jspecify.annotations.Nullable;

/** Shows the last election again in slow motion, and then the present. */
final class SlowReplay {
  private static final long PLAY_MICROS = 9_000_000;

  /** The last picture stays for this long. */
  private static final long LINGERS_MICROS = 2_500_000;

  private final Display display;
  private @Nullable SlowMotion motion;
  private long startedNanos;
  private long ranMicros;

  SlowReplay(Display display) {
    this.display = display;
  }

  /** Returns false if there is no election to show. */
  boolean start(RecentFacts facts) {
    motion =
        SlowMotion.of(Demo.ReplayPoint.ELECTION, display.latest(), facts, PLAY_MICROS).orElse(null);
    startedNanos = System.nanoTime();
    if (motion != null) {
      display.frozenProperty().set(false);
      onFrame(startedNanos);
    }
    return motion != null;
  }

  /** Returns false if nothing was replayed. */
  boolean stop() {
    boolean was = isRunning();
    if (was) {
      motion = null;
      display.overrideShownState(null);
    }
    return was;
  }

  boolean isRunning() {
    return motion != null;
  }

  void onFrame(long nowNanos) {
    ranMicros = (nowNanos - startedNanos) / 1_000;
    SlowMotion running = motion;
    if (running == null || running.isOver(ranMicros - LINGERS_MICROS)) {
      stop();
    } else {
      display.overrideShownState(running.stateAt(ranMicros));
    }
  }

  double playbackSpeed() {
    return motion == null ? 1 : motion.playbackSpeed(ranMicros);
  }

  /** What tells the user that this is not the present; null while nothing is replayed. */
  @Nullable Text indicatorText() {
    return motion == null ? null : Text.of(FrameMsg.REPLAY_MARK, motion.slowdownFactor());
  }
}
