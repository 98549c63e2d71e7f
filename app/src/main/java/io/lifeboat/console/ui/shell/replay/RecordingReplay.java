package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.console.application.recording.replay.ReplayPlayer;
import io.lifeboat.console.application.recording.report.ReportFormat;
import java.util.function.Consumer;

/**
 * Replays a recording. Notes are saved next to its file.
 *
 * @param reporting asks for a destination and writes a report
 */
public record RecordingReplay(ReplayPlayer player, Consumer<ReportFormat> reporting)
    implements ReplayController {
  @Override
  public void saveNote(String text, boolean bookmark) {
    player.addNote(text, bookmark);
  }

  @Override
  public boolean canExportReport() {
    return true;
  }

  @Override
  public void exportReport(ReportFormat format) {
    reporting.accept(format);
  }
}
