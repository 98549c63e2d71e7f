package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.console.application.scenario.BuiltInScenarios;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** The descriptions of the built-in scenarios, read in the background when first needed. */
public final class ScenarioSummaries {
  private final ThreadFactory threads;
  private final Executor uiThread;
  private Map<String, ScenarioSummary> summaries = Map.of();
  private boolean isRequested;

  ScenarioSummaries(ThreadFactory threads, Executor uiThread) {
    this.threads = threads;
    this.uiThread = uiThread;
  }

  /** Empty until it was read. */
  public Optional<ScenarioSummary> find(String scenario) {
    return Optional.ofNullable(summaries.get(scenario));
  }

  /** Only the first call reads them. */
  public void load(Runnable onLoaded) {
    if (!isRequested) {
      isRequested = true;
      threads.newThread(() -> read(onLoaded)).start();
    }
  }

  private void read(Runnable onLoaded) {
    Map<String, ScenarioSummary> read = new LinkedHashMap<>();
    BuiltInScenarios.NAMES.forEach(name -> read.put(name, ScenarioSummary.of(name)));
    uiThread.execute(() -> {
      summaries = read;
      onLoaded.run();
    });
  }
}
