package io.lifeboat.console.application.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.OperatingSystemMXBean;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.recording.linearizability.CheckedHistory;
import io.lifeboat.console.application.recording.linearizability.HistoryFile;
import io.lifeboat.console.application.recording.linearizability.HistoryOptions;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.recording.report.RunReport;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How long it takes to open a long recording, and to go to a moment of it. */
@Tag("bench")
class ReplayCostTest {
  private static final Logger log = LoggerFactory.getLogger(ReplayCostTest.class);
  private static final int FACTS = Integer.getInteger("replay.facts", 1_000_000);
  private static final int SEEKS = 500;
  private static final Pattern OPERATIONS =
      Pattern.compile("\"kind\":\"(operation-history|operations-judged)\"");

  private static final String DAY =
      """
      {"name": "day", "durationMs": 90000, "checks": [{"name": "linearizable"}],
       "steps": [{"atMs": 45000, "do": "kill", "target": "leader", "durationMs": 3000}]}
      """;

  @TempDir Path folder;

  @Test
  void opensAndSeeksMillionFactRecording() throws Exception {
    Path file = LongRecording.make(real(), folder.resolve("long.lifeboat"), FACTS);
    assertThat(openAndSeek(file)).isEqualTo(FACTS);
  }

  /** Eight hours at the default load, with a killed leader every minute and a half. */
  @Test
  void processesDayLongRecording() throws Exception {
    Path file =
        Path.of(System.getProperty("replay.day", folder.resolve("day.lifeboat").toString()));
    LongRecording.make(real(ScenarioParser.parse("day", DAY)), file, Duration.ofHours(8));
    long facts = openAndSeek(file);
    measure(
        "report",
        () -> {
          RunReport report = RunReader.read(file);
          assertThat(report.completeness().facts()).isEqualTo(facts);
          assertThat(report.eventLog().leftOut()).isZero();
          assertThat(report.failovers().getLast().startedAtMicros())
              .isGreaterThan(report.recording().lengthMicros() - 90_000_000);
        });
    measure(
        "check-history",
        () ->
            assertThat(
                    CheckedHistory.of(
                            "day", HistoryFile.read(file, new HistoryOptions(null, false)))
                        .result()
                        .verdict())
                .isEqualTo(Verdict.HOLDS));
  }

  /** Returns the number of facts. */
  private static long openAndSeek(Path file) throws Exception {
    long before = used();
    long began = System.nanoTime();
    try (RecordingIndex index = RecordingIndex.open(file, false)) {
      ReplayPlayer player = ReplayPlayer.of(file, index);
      await()
          .pollInterval(Duration.ofMillis(2))
          .atMost(Duration.ofMinutes(1))
          .until(() -> !player.latest().nodes().isEmpty() || index.progress().lines() > 100);
      long first = System.nanoTime() - began;
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(Duration.ofMinutes(10))
          .until(() -> index.progress().complete());
      long whole = System.nanoTime() - began;
      assertThat(index.progress().damage()).isNull();
      long facts = index.progress().lines() - 1L;
      Landmark fault =
          index.landmarks().stream()
              .filter(mark -> mark.kind() == Landmark.Kind.FAULT)
              .toList()
              .getLast();
      assertThat(new ReplayCursor(index).goTo(fault.atMicros()).state().faults()).isNotEmpty();
      long memory = used() - before;
      double[] seeks = seeks(index);
      log.warn(
          "{} facts, {} MB: first picture {} ms, whole index {} ms ({} facts/s), {} checkpoints,"
              + " {} MB of memory; seek p50 {} ms, p99 {} ms, longest {} ms",
          facts,
          Files.size(file) >> 20,
          first / 1_000_000,
          whole / 1_000_000,
          facts * 1_000_000_000L / whole,
          index.checkpointCount(),
          memory >> 20,
          seeks[SEEKS / 2],
          seeks[SEEKS * 99 / 100],
          seeks[SEEKS - 1]);
      player.close();
      return facts;
    }
  }

  /** Processor time and time, of the whole process: some threads work ahead of others. */
  @Test
  void reportsAndScoresMillionFactRecording() throws Exception {
    Path file = LongRecording.make(withDrill(real()), folder.resolve("drill.lifeboat"), FACTS);
    measure(
        "report", () -> assertThat(RunReader.read(file).completeness().facts()).isEqualTo(FACTS));
    measure("score", () -> assertThat(RecordedScore.of(file).score()).isPresent());
  }

  private interface Work {
    void run() throws Exception;
  }

  private static void measure(String what, Work work) throws Exception {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long cpu = machine.getProcessCpuTime();
    long began = System.nanoTime();
    work.run();
    log.warn(
        "{}: {} ms, {} ms of processor time",
        what,
        (System.nanoTime() - began) / 1_000_000,
        (machine.getProcessCpuTime() - cpu) / 1_000_000);
  }

  /** The same recording with a drill that starts with the first leader and does not end. */
  private Path withDrill(Path real) throws Exception {
    Drill drill = BuiltInDrills.load("the-leader-dies");
    List<String> lines = new ArrayList<>(Files.readAllLines(real));
    int ready = 0;
    while (!lines.get(ready).contains("\"leader-ready\"")) {
      ready++;
    }
    FactRecord leader = FactJson.read(lines.get(ready), FactRecord.class);
    FactRecord begins =
        new FactRecord(
            leader.sequence(),
            leader.atMicros(),
            FactRecord.CONDUCTOR,
            null,
            new Fact.CommandRequested(
                new CommandId("c900"),
                new LogbookCommand.BeginDrill(drill.id(), 1, drill.text(), null),
                Actor.INSTRUCTOR,
                null));
    lines.add(ready + 1, FactJson.toLine(begins));
    return Files.write(folder.resolve("with-drill.lifeboat"), lines);
  }

  private static double[] seeks(RecordingIndex index) throws Exception {
    ReplayCursor cursor = new ReplayCursor(index);
    Random random = new Random(1);
    double[] took = new double[SEEKS];
    for (int i = -50; i < SEEKS; i++) {
      long to = (long) (random.nextDouble() * index.progress().endMicros());
      long began = System.nanoTime();
      cursor.goTo(to);
      took[Math.max(0, i)] = (System.nanoTime() - began) / 1e6;
    }
    Arrays.sort(took);
    return took;
  }

  private Path real() throws Exception {
    return real(BuiltInScenarios.load("flapping-leader"));
  }

  private Path real(Scenario scenario) throws Exception {
    String given = System.getProperty("replay.real");
    if (given != null) {
      return Path.of(given);
    }
    Path file = folder.resolve("real.lifeboat");
    try (HistoryWriter writer =
        HistoryWriter.open(file, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity())) {
      new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT).run(scenario, 42, writer);
    }
    if (!Boolean.parseBoolean(System.getProperty("replay.operations", "true"))) {
      // Version 0.1 did not record the clients' operations, which are half of the bytes.
      Files.write(
          file,
          Files.readAllLines(file).stream()
              .filter(line -> !OPERATIONS.matcher(line).find())
              .toList());
    }
    return file;
  }

  private static long used() {
    Runtime runtime = Runtime.getRuntime();
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
