package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.scenario.RunListener;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.text.Redaction;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** One run and its listeners: the narrative and the history file. */
final class RecordedRun {
  /** How much of a run is reported while it happens. */
  enum Verbosity {
    NOTHING,
    SHORT_STARTUP,
    OCCURRENCES,
    EVERYTHING
  }

  private final Verbosity telling;
  private final PrintWriter console;
  private final Messages messages;
  private final @Nullable String file;
  private final @Nullable HistoryWriter history;

  /**
   * @param file the history file, or null for none
   * @param data the data directory, whose name the history leaves out; null for a temporary one
   */
  RecordedRun(
      Verbosity telling,
      PrintWriter console,
      Messages messages,
      @Nullable String file,
      @Nullable Path data)
      throws UserErrorException {
    this.telling = telling;
    this.console = console;
    this.messages = messages;
    this.file = file;
    this.history = file == null ? null : open(file, data);
  }

  ScenarioReport run(ScenarioRunner runner, Scenario scenario, ClusterConfig config)
      throws InterruptedException {
    HistoryWriter writer = history;
    if (writer == null) {
      return runAndPrintEvents(runner, scenario, config, record -> {});
    }
    try (writer) {
      return runAndPrintEvents(runner, scenario, config, writer);
    }
  }

  private ScenarioReport runAndPrintEvents(
      ScenarioRunner runner, Scenario scenario, ClusterConfig config, FactListener listener)
      throws InterruptedException {
    if (telling == Verbosity.NOTHING) {
      return runner.run(scenario, config, listener);
    }
    try (EventPrinter narrative =
        new EventPrinter(
            console, messages.forEngine(config.engine()).forSystem(config.system()), telling)) {
      return runner.run(
          scenario,
          config,
          new RunListener() {
            @Override
            public void onFact(FactRecord record) {
              narrative.onFact(record);
              listener.onFact(record);
            }

            @Override
            public void clockStarted(long atMicros) {
              narrative.clockStarted(atMicros);
            }
          });
    }
  }

  private static HistoryWriter open(String file, @Nullable Path data) throws UserErrorException {
    try {
      return HistoryWriter.open(Path.of(file), HistoryWriter.DEFAULT_MAX_BYTES, Redaction.of(data));
    } catch (IOException e) {
      throw ReportFile.writeError(file, e);
    }
  }

  /** Prints the history's location and whether it is complete. */
  void printHistoryLocation() {
    HistoryWriter writer = history;
    if (writer != null) {
      String name = String.valueOf(file);
      console.println(
          writer
              .failure()
              .map(e -> messages.get(CliMsg.HISTORY_INCOMPLETE, name, FileErrorText.of(e)))
              .orElseGet(() -> messages.get(CliMsg.HISTORY_WRITTEN, name)));
    }
  }
}
