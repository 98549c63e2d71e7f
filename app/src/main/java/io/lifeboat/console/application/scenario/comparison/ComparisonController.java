package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.concurrent.Threads;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares clusters of different tolerance, and opens and saves reports. Only one comparison runs
 * at a time, and its runs execute sequentially on one thread. All methods except {@link #close} are
 * for the window's thread.
 */
public final class ComparisonController {
  private static final Logger log = LoggerFactory.getLogger(ComparisonController.class);
  private static final long MAX_ENDING_MS = 10_000;

  private final ComparisonRunner runner;
  private final ThreadFactory threads;
  private final Executor uiThread;
  private Map<String, ScenarioSummary> offers = Map.of();
  private boolean isLoaded;
  private @Nullable Progress progress;
  private @Nullable ComparisonReport report;
  private @Nullable ComparisonResults shown;
  private @Nullable Note note;
  private Runnable onChange = () -> {};
  private volatile @Nullable RunningTask work;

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

  /** A message, and whether it is an error. */
  public record Note(Text words, boolean error) {}

  /**
   * The current task. It is interrupted only once, because a second interrupt would disrupt its
   * cleanup.
   */
  private static final class RunningTask {
    private final Thread thread;
    private boolean interrupted;

    RunningTask(Thread thread) {
      this.thread = thread;
    }

    synchronized void interrupt() {
      if (!interrupted) {
        interrupted = true;
        thread.interrupt();
      }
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

  /** The description of the scenario, once it was read. */
  public Optional<ScenarioSummary> scenarioSummary(String scenario) {
    return Optional.ofNullable(offers.get(scenario));
  }

  /** Loads the scenarios if necessary. Called when the panel is visible. */
  public void refresh() {
    if (!isLoaded) {
      isLoaded = true;
      threads
          .newThread(
              () -> {
                Map<String, ScenarioSummary> read = new LinkedHashMap<>();
                BuiltInScenarios.NAMES.forEach(name -> read.put(name, ScenarioSummary.of(name)));
                uiThread.execute(
                    () -> {
                      offers = read;
                      onChange.run();
                    });
              })
          .start();
    }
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
    start(() -> compare(order));
  }

  /** Cancels the current run. Earlier results are kept. */
  public void cancel() {
    Progress now = progress;
    RunningTask underWay = work;
    if (now != null && underWay != null) {
      progress = new Progress(now.order(), now.number(), true);
      underWay.interrupt();
      onChange.run();
    }
  }

  private Note compare(ComparisonRequest order) {
    List<ComparedRun> runs = new ArrayList<>();
    int all = order.clusters().size();
    try {
      Scenario scenario = BuiltInScenarios.load(order.scenario());
      for (ComparedCluster cluster : order.clusters()) {
        if (!cluster.isAlgorithm() || cluster == ComparedCluster.RAFT) {
          continue;
        }
        EngineKind engine = cluster.engine();
        Optional<Text> unfit =
            ScenarioCompatibility.findProblem(scenario.on(engine, scenario.hosting()))
                .or(() -> ScenarioCompatibility.findProblem(scenario.config(0).withEngine(engine)));
        if (unfit.isPresent()) {
          return new Note(unfit.get(), true);
        }
      }
      PolicySource policy = policy(scenario);
      ClusterConfig config = scenario.config(order.seed()).withPolicy(policy);
      for (ComparedCluster cluster : order.clusters()) {
        int number = runs.size() + 1;
        uiThread.execute(() -> onRunStarted(number));
        runs.add(runner.run(scenario, config, cluster.variant(scenario.tolerance())));
        ComparisonReport soFar =
            new ComparisonReport(scenario.name(), order.seed(), policy.fileName(), runs);
        ComparisonResults results = ComparisonResults.of(soFar);
        uiThread.execute(() -> publishResult(soFar, results));
      }
      return new Note(Text.of(ComparisonMsg.NOTE_DONE, all), false);
    } catch (InterruptedException e) {
      log.debug("Given up", e);
      return new Note(Text.of(ComparisonMsg.NOTE_CANCELLED, runs.size(), all), false);
    } catch (RuntimeException e) {
      log.error("LB-006: the comparison failed", e);
      return new Note(Text.of(ComparisonMsg.NOTE_FAILED, runs.size(), all, e.toString()), true);
    }
  }

  /** The policy of the scenario, or else the default one. */
  private static PolicySource policy(Scenario scenario) {
    String named = scenario.policy();
    return named == null
        ? BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA)
        : BuiltInPolicies.find(named).orElseThrow(() -> new IllegalStateException(named));
  }

  private void onRunStarted(int number) {
    Progress now = progress;
    if (now != null) {
      progress = new Progress(now.order(), number, now.ending());
      onChange.run();
    }
  }

  private void publishResult(ComparisonReport next, ComparisonResults results) {
    report = next;
    shown = results;
    onChange.run();
  }

  // Files

  /** Opens a report, unless a task is in progress. */
  public void open(Path file) {
    if (isBusy()) {
      return;
    }
    start(
        () -> {
          try {
            ComparisonReport read = ReportFiles.read(file);
            ComparisonResults results = ComparisonResults.of(read);
            uiThread.execute(() -> publishResult(read, results));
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
    start(
        () -> {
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
    Thread thread =
        threads.newThread(
            () -> {
              Note[] taskNote = new Note[1];
              try {
                taskNote[0] = task.get();
              } finally {
                uiThread.execute(() -> onTaskFinished(taskNote[0]));
              }
            });
    work = new RunningTask(thread);
    onChange.run();
    thread.start();
  }

  private void onTaskFinished(@Nullable Note taskNote) {
    work = null;
    progress = null;
    note = taskNote;
    onChange.run();
  }

  /** Cancels the current task and waits until its cluster is closed. */
  public void close() {
    RunningTask underWay = work;
    if (underWay == null) {
      return;
    }
    underWay.interrupt();
    if (!Threads.join(underWay.thread, MAX_ENDING_MS)) {
      log.warn("A comparison was still under way when the console ended");
    }
  }
}
