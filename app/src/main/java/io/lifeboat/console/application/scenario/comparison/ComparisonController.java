package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of the page that compares clusters: its result, and the one task that may be changing
 * it. All methods except {@link #close} are for the window's thread.
 */
public final class ComparisonController {
  private static final Logger log = LoggerFactory.getLogger(ComparisonController.class);

  private final ComparisonRunner runner;
  private final ThreadFactory threads;
  private final Executor uiThread;
  private final ScenarioSummaries summaries;
  private @Nullable Progress progress;
  private @Nullable ComparisonReport report;
  private @Nullable ComparisonResults shown;
  private @Nullable Note note;
  private Runnable onChange = () -> {};
  private volatile @Nullable BackgroundTask work;

  /**
   * Creates a controller with no result yet.
   *
   * @param threads creates a thread for each task
   * @param uiThread runs tasks on the window's thread
   */
  public ComparisonController(ComparisonRunner runner, ThreadFactory threads, Executor uiThread) {
    this.runner = runner;
    this.threads = threads;
    this.uiThread = uiThread;
    summaries = new ScenarioSummaries(threads, uiThread);
  }

  /** Creates a controller that uses daemon threads. */
  public static ComparisonController of(ComparisonRunner runner, Executor uiThread) {
    return new ComparisonController(
        runner, Thread.ofPlatform().daemon().name("comparison").factory(), uiThread);
  }

  /**
   * The progress of a comparison.
   *
   * @param number the number of the current run, counted from 1
   * @param ending whether it was cancelled and its cluster is being closed
   */
  public record Progress(ComparisonRequest order, int number, boolean ending) {
    public ComparedCluster cluster() {
      return order.clusters().get(number - 1);
    }
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** The progress of the current comparison; null when there is none. */
  public @Nullable Progress progress() {
    return progress;
  }

  /** Whether a task is in progress. */
  public boolean isBusy() {
    return work != null;
  }

  /** The last result, or the results so far while a comparison runs. */
  public @Nullable ComparisonResults view() {
    return shown;
  }

  /** The result of the last request. */
  public @Nullable Note note() {
    return note;
  }

  public ScenarioSummaries summaries() {
    return summaries;
  }

  // Comparing

  /** Starts a comparison, unless a task is in progress. */
  public void run(ComparisonRequest order) {
    if (isBusy()) {
      return;
    }
    report = null;
    shown = null;
    note = null;
    progress = new Progress(order, 1, false);
    start(() ->
        new ComparisonSeries(runner, order)
            .run(number -> uiThread.execute(() -> onRunStarted(number)), this::publish));
  }

  /** Cancels the current run. Earlier results are kept. */
  public void cancel() {
    Progress now = progress;
    BackgroundTask underWay = work;
    if (now != null && underWay != null) {
      progress = new Progress(now.order(), now.number(), true);
      underWay.interrupt();
      onChange.run();
    }
  }

  private void onRunStarted(int number) {
    Progress now = progress;
    if (now != null) {
      progress = new Progress(now.order(), number, now.ending());
      onChange.run();
    }
  }

  /** Called on the task's thread. */
  private void publish(ComparisonReport next) {
    ComparisonResults results = ComparisonResults.of(next);
    uiThread.execute(() -> {
      report = next;
      shown = results;
      onChange.run();
    });
  }

  // Files

  /** Opens a report, unless a task is in progress. */
  public void open(Path file) {
    if (isBusy()) {
      return;
    }
    start(() -> {
      try {
        publish(ReportFiles.read(file));
        return new Note(Text.of(ComparisonMsg.NOTE_OPENED, ReportFiles.name(file)), false);
      } catch (RefusedFileException e) {
        log.debug("Refused: {}", file, e);
        return new Note(e.refusalReason(), true);
      }
    });
  }

  /** Saves the current result, unless a task is in progress. */
  public void save(Path file) {
    ComparisonReport saved = report;
    if (isBusy() || saved == null) {
      return;
    }
    start(() -> {
      try {
        Path written = ReportFiles.write(saved, file);
        return new Note(Text.of(ComparisonMsg.NOTE_SAVED, ReportFiles.name(written)), false);
      } catch (RefusedFileException e) {
        log.debug("Not written: {}", file, e);
        return new Note(e.refusalReason(), true);
      }
    });
  }

  // Work

  private void start(Supplier<Note> task) {
    BackgroundTask next =
        new BackgroundTask(threads, task, result -> uiThread.execute(() -> onTaskFinished(result)));
    work = next;
    onChange.run();
    next.start();
  }

  private void onTaskFinished(@Nullable Note taskNote) {
    work = null;
    progress = null;
    note = taskNote;
    onChange.run();
  }

  /** Cancels the current task and waits until its cluster is closed. */
  public void close() {
    BackgroundTask underWay = work;
    if (underWay != null) {
      underWay.interruptAndWait();
    }
  }
}
