package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.text.Redaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records every fact of a run in a file. */
public final class Recorder implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Recorder.class);

  private final Path file;
  private final HistoryWriter writer;
  private final AutoCloseable subscription;
  private final RecordingLock lock;

  private Recorder(
      Path file, HistoryWriter writer, AutoCloseable subscription, RecordingLock lock) {
    this.file = file;
    this.writer = writer;
    this.subscription = subscription;
    this.lock = lock;
  }

  /** Records this cluster. Call this before it starts. */
  static Recorder of(
      Cluster cluster, Path file, long mostBytes, Function<Path, RecordingLock> locks)
      throws IOException {
    Redaction redaction = Redaction.of(cluster.config().dataDirectory());
    HistoryWriter writer = HistoryWriter.open(file, mostBytes, redaction);
    return new Recorder(file, writer, cluster.subscribe(writer), locks.apply(file));
  }

  /** The file. Events are written to it within a second, if the disk is fast enough. */
  public Path file() {
    return file;
  }

  /**
   * Reports, on any thread, when the recording is no longer whole. Replaces earlier listeners.
   *
   * @param shortage receives the notes about lack of space
   * @param failure receives the reason why the file cannot be written
   */
  public void watch(Consumer<HistoryNote> shortage, Consumer<IOException> failure) {
    writer.onShortage(shortage);
    writer.onFailure(failure);
  }

  /** Writes the remaining facts and the closing line. Call this when the cluster has ended. */
  @Override
  public void close() {
    try {
      subscription.close();
    } catch (Exception e) {
      log.warn("The cluster did not end the subscription of the recording", e);
    }
    writer.close();
    lock.close();
  }
}
