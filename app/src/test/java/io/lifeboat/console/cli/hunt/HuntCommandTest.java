package io.lifeboat.console.cli.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.History;
import io.lifeboat.console.cli.FakeAuditedCluster;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** The command line of a hunt, on clusters that fail to start, so that a run takes no time. */
@Timeout(300)
@Isolated("A hunt collects the stack traces of the whole process")
class HuntCommandTest {
  private static final RunLimits NO_TIME = new RunLimits(1_000, 0, 0, 0, 0, 0, 0, 1_000, 0);

  @TempDir Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Runnable atStart = () -> {};

  @Test
  void shrinksStackTraceFindingAndSavesScenarioAndRecording() throws Exception {
    atStart = HuntCommandTest::logTrace;
    Files.writeString(directory.resolve("stack-trace-7.txt"), "mine");

    assertThat(hunt("--runs", "1", "--seed", "7", "--off", "Vote_Guard", "--lang", "en"))
        .isEqualTo(1);

    Path file = directory.resolve("stack-trace-7-2.json");
    assertThat(out.toString())
        .contains("starting at seed 7. Switched off: vote-guard.", "reproduced 5 of 5 times.")
        .contains(
            "lifeboat run " + ShellQuoter.quote(file.toString()) + " --seed 7 --time simulated",
            "Findings: 1");
    Scenario scenario = ScenarioParser.load(file);
    assertThat(scenario.steps()).extracting(Step::word).containsExactly("switch");
    assertThat(scenario.description("zh")).contains("堆栈跟踪", "5 次中重现 5 次");
    assertThat(History.read(directory.resolve("stack-trace-7-2.lifeboat")).isComplete()).isTrue();
    assertThat(directory.resolve("stack-trace-7-2.txt"))
        .content()
        .contains("IllegalStateException: planted");
    assertThat(directory.resolve("stack-trace-7.txt")).hasContent("mine");
  }

  @Test
  void interruptionKeepsFinding() throws Exception {
    Thread hunting = Thread.currentThread();
    AtomicBoolean first = new AtomicBoolean(true);
    atStart =
        () -> {
          if (first.getAndSet(false)) {
            logTrace();
          } else {
            hunting.interrupt();
          }
        };

    int exitCode = hunt("--runs", "1", "--seed", "7", "--lang", "zh");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(exitCode).isEqualTo(130);
    assertThat(out.toString()).contains("搜索已中断", "尚未重新运行");
    assertThat(ScenarioParser.load(directory.resolve("stack-trace-7.json")).steps()).isNotEmpty();
  }

  @Test
  void huntWithoutVerdictsExitsUnknownAndWritesNothing() {
    assertThat(hunt("--runs", "2", "--verbose", "--lang", "en")).isEqualTo(3);

    assertThat(out.toString()).contains("has no verdict. The cluster did not start", "2 runs in");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--minutes 0|--minutes must be from 1",
        "--runs many|--runs",
        "--nodes 10|--nodes must be from 1 to 9",
        "--off auto-repair|--off must be one of vote-guard",
        "--off vote-guard --algorithm paxos|paxos has no guard “vote-guard”"
      })
  void reportsUsageErrorInOneLine(String arguments, String text) {
    assertThat(hunt((arguments + " --lang en").split(" ", -1))).isEqualTo(2);

    assertThat(err.toString()).contains(text).hasLineCount(1);
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void rejectsFileAsFindingsFolder() throws Exception {
    directory = Files.writeString(directory.resolve("file"), "mine");

    assertThat(hunt("--runs", "1", "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("is not a folder");
  }

  private static void logTrace() {
    LoggerFactory.getLogger(HuntCommandTest.class)
        .error("A node failed", new IllegalStateException("planted"));
  }

  private int hunt(String... arguments) {
    Function<ClusterConfig, AuditedCluster> clusters =
        config -> {
          atStart.run();
          return new FakeAuditedCluster(config, new CompletableFuture<WriteAudit>())
              .failingToStart();
        };
    List<String> line =
        Stream.concat(Stream.of("hunt", "--out", directory.toString()), Stream.of(arguments))
            .toList();
    return new LifeboatCommand(
            _ -> 0,
            clusters,
            NO_TIME,
            new Terminal(new PrintWriter(out, true), new PrintWriter(err, true)))
        .execute(line);
  }
}
