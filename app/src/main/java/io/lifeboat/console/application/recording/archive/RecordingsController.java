package io.lifeboat.console.application.recording.archive;

import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.recording.RecordingExport;
import io.lifeboat.console.application.recording.RecordingSummary;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs file operations on recordings off the window's thread, and reports the results on that
 * thread. Use it only on the window's thread.
 */
public final class RecordingsController {
  private static final Logger log = LoggerFactory.getLogger(RecordingsController.class);

  private final Recordings recordings;
  private final Executor background;
  private final Executor uiThread;
  private List<RecordingSummary> listed = List.of();
  private List<String> deleted = List.of();
  private Optional<Text> limitWarning = Optional.empty();
  private Text note = Text.of(RecordingMsg.BEING_LISTED);
  private Runnable onChange = () -> {};

  /** A task that reads or writes files. */
  private interface RecordingTask {
    Text run() throws IOException;
  }

  /**
   * @param background runs tasks with files
   * @param uiThread runs tasks on the window's thread
   */
  public RecordingsController(Recordings recordings, Executor background, Executor uiThread) {
    this.recordings = recordings;
    this.background = background;
    this.uiThread = uiThread;
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** The recordings when they were last listed, latest first. */
  public List<RecordingSummary> recordings() {
    return listed;
  }

  /** The recordings that were deleted to free space, oldest first. */
  public List<String> deleted() {
    return deleted;
  }

  /**
   * A warning if recordings that are never deleted exceeded the limit when they were last listed.
   */
  public Optional<Text> limitWarning() {
    return limitWarning;
  }

  /** The current message. */
  public Text message() {
    return note;
  }

  /** Lists the recordings again. */
  public void refresh() {
    runInBackground(
        () -> Text.of(RecordingMsg.LISTED, recordings.folder().toString(), totalSize()));
  }

  private Text totalSize() throws IOException {
    long bytes = recordings.list().stream().mapToLong(RecordingSummary::bytes).sum();
    return RecordingSummary.formatSize(bytes);
  }

  public void setTitle(Path recording, String title) {
    runInBackground(() -> {
      recordings.setTitle(recording, title);
      return Text.of(RecordingMsg.ENTITLED, name(recording));
    });
  }

  public void delete(Path recording) {
    runInBackground(() -> {
      recordings.delete(recording);
      return Text.of(RecordingMsg.WAS_DELETED, name(recording));
    });
  }

  public void export(Path recording, Path to) {
    note = Text.of(RecordingMsg.BEING_EXPORTED);
    onChange.run();
    runInBackground(() -> RecordingExport.write(recording, to));
  }

  /** Writes a report about a recording. */
  public void writeReport(Path recording, ReportFormat format, Language language, Path to) {
    note = Text.of(RecordingMsg.REPORT_BEING_MADE);
    onChange.run();
    runInBackground(() -> {
      if (OutputKind.isSameFile(recording, to) || !format.kind().canOverwrite(to)) {
        throw new FileAlreadyExistsException(to.toString());
      }
      String report =
          format.write(RunReader.read(recording), Messages.of(language), CsvSeparator.ofRegion());
      Files.writeString(to, format.filePrefix() + report);
      return Text.of(RecordingMsg.REPORT_MADE, to.toString());
    });
  }

  private void runInBackground(RecordingTask work) {
    background.execute(() -> {
      Text said;
      try {
        said = work.run();
      } catch (FileAlreadyExistsException e) {
        log.debug("Not overwritten", e);
        said = Text.of(RecordingMsg.IS_THERE, String.valueOf(e.getFile()));
      } catch (IOException e) {
        log.warn("Work on a recording failed", e);
        said = Text.of(RecordingMsg.FAILED, FileErrorText.of(e));
      }
      publishResult(said);
    });
  }

  private void publishResult(Text said) {
    List<RecordingSummary> now = List.of();
    List<String> gone = List.of();
    Optional<Text> over = Optional.empty();
    Text text = said;
    try {
      now = recordings.list();
      gone = recordings.deleted();
      over = recordings.limitWarning();
    } catch (IOException e) {
      log.warn("The recordings cannot be listed", e);
      text = Text.of(RecordingMsg.FAILED, FileErrorText.of(e));
    }
    List<RecordingSummary> found = now;
    List<String> lost = gone;
    Optional<Text> warning = over;
    Text last = text;
    uiThread.execute(() -> {
      listed = found;
      deleted = lost;
      limitWarning = warning;
      note = last;
      onChange.run();
    });
  }

  private static String name(Path recording) {
    return String.valueOf(recording.getFileName());
  }
}
