package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.console.application.recording.replay.ReplayPlayer;
import io.lifeboat.console.application.recording.replay.ReplayPlayer.PlaybackStatus;
import io.lifeboat.console.application.recording.report.ReportFormat;
import org.jspecify.annotations.Nullable;

/** The source of a replay bar: a recording or the live run. Confined to the JavaFX thread. */
public interface ReplayController {

  /** The player; null while there is nothing to play. */
  @Nullable ReplayPlayer player();

  /** Whether the run is live. */
  default boolean isLive() {
    return false;
  }

  /** Hands the display over to the player when the user touches the bar. */
  default void onUserInteraction() {}

  /** The moment shown. */
  default long positionMicros(PlaybackStatus status) {
    return status.atMicros();
  }

  /** The latest time of the live run, which may be ahead of its recording; 0 if unknown. */
  default long endMicros() {
    return 0;
  }

  void saveNote(String text, boolean bookmark);

  /** The timestamp for a new note. */
  default long noteTimestamp(long shownMicros) {
    return shownMicros;
  }

  /** Whether a report can be created. */
  default boolean canExportReport() {
    return false;
  }

  /** Asks for a destination and writes a report. */
  default void exportReport(ReportFormat format) {}

  /** Returns to the live state. */
  default void returnToLive() {}
}
