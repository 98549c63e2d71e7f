package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.recording.Recorder;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The optional recording of the console's run. If recording fails, the run continues and the user
 * is notified.
 */
public final class RunRecording implements AutoCloseable {
  /** An unrecorded run. */
  public static final RunRecording NONE =
      new RunRecording(null, null, null, new CompletableFuture<>());

  private static final Logger log = LoggerFactory.getLogger(RunRecording.class);

  private final @Nullable Recordings folder;
  private final @Nullable Recorder recorder;
  private final @Nullable Text problem;
  private final CompletableFuture<Text> limitWarning;

  /** Only the latest listener is kept, because an earlier one would keep its whole window alive. */
  private volatile Consumer<Text> overLimitListener = _ -> {};

  private RunRecording(
      @Nullable Recordings folder,
      @Nullable Recorder recorder,
      @Nullable Text problem,
      CompletableFuture<Text> limitWarning) {
    this.folder = folder;
    this.recorder = recorder;
    this.problem = problem;
    this.limitWarning = limitWarning;
  }

  /**
   * Records this cluster, which has not been started yet.
   *
   * @param recordings where to record, or null to record nothing
   */
  public static RunRecording start(@Nullable Recordings recordings, Cluster cluster) {
    if (recordings == null) {
      return NONE;
    }
    CompletableFuture<Text> warning = new CompletableFuture<>();
    try {
      return new RunRecording(
          recordings, recordings.startRecording(cluster, warning::complete), null, warning);
    } catch (IOException e) {
      log.error("{}: the run is not recorded", Failure.RECORDING.code(), e);
      return new RunRecording(recordings, null, FileErrorText.of(e), warning);
    }
  }

  /** The folder of recordings, or null if the user has disabled recording. */
  @Nullable Recordings folder() {
    return folder;
  }

  /** The file that is being written, or null. */
  @Nullable Path file() {
    return recorder == null ? null : recorder.file();
  }

  /** Why the run is not recorded although it should be, or null. */
  @Nullable Text problem() {
    return problem;
  }

  /**
   * Reports, on any thread, when space is short, the file can no longer be written, or the folder
   * stays over its limit.
   */
  void addListeners(
      Consumer<HistoryNote> shortage, Consumer<Text> failure, Consumer<Text> overLimit) {
    if (recorder != null) {
      overLimitListener = overLimit;
      limitWarning.thenAccept(warning -> overLimitListener.accept(warning));
      recorder.watch(
          shortage,
          e -> {
            log.error("{}: the recording has stopped", Failure.RECORDING_STOPPED.code());
            failure.accept(FileErrorText.of(e));
          });
    }
  }

  /** Deletes the closed recording of a console that never opened. */
  void discard() {
    try {
      if (recorder != null) {
        Files.deleteIfExists(recorder.file());
      }
    } catch (IOException e) {
      log.debug("The empty recording stays", e);
    }
  }

  /** Call when the cluster has ended. Safe to call twice. */
  @Override
  public void close() {
    if (recorder != null) {
      recorder.close();
    }
  }
}
