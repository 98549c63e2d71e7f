package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.recording.replay.RecordingIndex;
import io.lifeboat.console.application.recording.replay.ReplayPlayer;
import io.lifeboat.console.application.recording.replay.ReplayPlayer.PlaybackStatus;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewinds the live run from its open recording while the display is frozen. The recording is read
 * on first use.
 */
public final class LiveReplay implements ReplayController, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LiveReplay.class);

  private final Path file;
  private final Display display;
  private final CommandService commands;
  private @Nullable ReplayPlayer player;
  private boolean opening;
  private boolean touched;
  private boolean closed;
  private long frozenAt;

  /**
   * @param file the recording that is being written
   * @param commands writes notes to the logbook
   */
  public LiveReplay(Path file, Display display, CommandService commands) {
    this.file = file;
    this.display = display;
    this.commands = commands;
    display.frozenProperty().addListener((o, was, is) -> onFreezeChanged(is));
  }

  private void onFreezeChanged(boolean frozen) {
    touched = false;
    frozenAt = display.shown().nowMicros();
    ReplayPlayer ready = player;
    if (!frozen) {
      if (ready != null) {
        ready.pause();
      }
    } else if (ready != null) {
      ready.seek(frozenAt);
    } else if (!opening) {
      opening = true;
      Thread.ofVirtual().name("live-replay").start(this::open);
    }
  }

  private void open() {
    try {
      ReplayPlayer opened = ReplayPlayer.of(file, RecordingIndex.open(file, true));
      FxThread.later(() -> onPlayerOpened(opened));
    } catch (IOException e) {
      log.warn("The recording of this run cannot be read", e);
    }
  }

  private void onPlayerOpened(ReplayPlayer ready) {
    if (closed) {
      ready.close();
      return;
    }
    player = ready;
    ready.seek(frozenAt);
  }

  @Override
  public @Nullable ReplayPlayer player() {
    return player;
  }

  @Override
  public boolean isLive() {
    return true;
  }

  @Override
  public void onUserInteraction() {
    touched = true;
  }

  /** The frozen state stays until the user touches the bar. */
  @Override
  public long positionMicros(PlaybackStatus status) {
    return touched ? status.atMicros() : frozenAt;
  }

  @Override
  public long endMicros() {
    return display.latest().nowMicros();
  }

  /** Passes the player's state to the display. Called once a frame. */
  public void updateDisplay() {
    ReplayPlayer ready = player;
    if (ready != null && touched && display.frozenProperty().get()) {
      display.showPast(ready.latest());
    }
  }

  /** Writes a note to the live run's logbook, with the current time. */
  @Override
  public void saveNote(String text, boolean bookmark) {
    commands.submit(new LogbookCommand.WriteNote(text, bookmark));
  }

  @Override
  public long noteTimestamp(long shownMicros) {
    return display.latest().nowMicros();
  }

  @Override
  public void returnToLive() {
    display.frozenProperty().set(false);
  }

  @Override
  public void close() {
    closed = true;
    ReplayPlayer ready = player;
    if (ready != null) {
      ready.close();
    }
  }
}
