package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.etcd.TerminalSocket;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays each drill on real etcd: once with the very commands that its debrief lists, in a shell
 * with the real etcdctl and the real {@code lifeboat}, and once doing nothing.
 */
@Tag("slow")
@Timeout(1_800)
class EtcdDrillsPlayedTest {
  private static final long SEED = 36;
  private static final int AT_ONCE = 3;
  private static final Duration LIMIT = Duration.ofMinutes(10);

  @TempDir Path folder;

  @BeforeAll
  static void requireEtcd() {
    Optional<Phrase> missing = CommandSupport.of(EngineKind.ETCD).unavailableReason();
    assumeTrue(missing.isEmpty(), missing::toString);
  }

  private interface Play {
    DrillScore run(Drill drill) throws Exception;
  }

  private static void assertAll(Play play, Predicate<DrillScore> isRight) {
    Map<String, Future<DrillScore>> scores = new TreeMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      BuiltInDrills.WITH_ETCD.reversed().stream()
          .filter(name -> name.matches(System.getProperty("etcd.drills", ".*")))
          .forEach(name -> scores.put(name, pool.submit(() -> play.run(BuiltInDrills.load(name)))));
    }
    SoftAssertions softly = new SoftAssertions();
    scores.forEach(
        (name, score) ->
            softly
                .assertThatCode(() -> assertThat(score.get()).matches(isRight))
                .as(name + ", seed " + SEED)
                .doesNotThrowAnyException());
    softly.assertAll();
  }

  @Test
  void listedCommandsEarnFullPoints() {
    assertAll(this::solve, score -> score.end() == DrillEnd.DONE && score.percent() == 100);
  }

  /** All times are cut to a few seconds, so that each task is given and runs out. */
  @Test
  void doingNothingEarnsNoPoints() {
    assertAll(
        drill -> {
          String text =
              drill
                  .text()
                  .replaceAll("\"withinMs\": \\d+", "\"withinMs\": 5000")
                  .replace("90000", "5000");
          return play(DrillParser.parse(drill.id(), text), (cluster, session) -> {});
        },
        score -> score.points() == 0 && score.of() == 60);
  }

  private interface Trainee {
    void act(Cluster cluster, DrillSession session) throws Exception;
  }

  private static DrillScore play(Drill drill, Trainee trainee) throws Exception {
    try (EmbeddedCluster cluster =
            new EmbeddedCluster(DrillCluster.config(drill, SEED).orElseThrow());
        DrillSession session = DrillSession.of(cluster, drill, SEED)) {
      trainee.act(cluster, session);
      cluster.start().toCompletableFuture().join();
      await()
          .atMost(LIMIT)
          .until(
              () ->
                  session.view().phase() == DrillView.Phase.OVER
                      || session.view().phase() == DrillView.Phase.FAILED);
      assertThat(session.view().obstacle()).isNull();
      return session.view().score();
    }
  }

  private DrillScore solve(Drill drill) throws Exception {
    Path home =
        Files.createDirectories(
            folder.resolve(Integer.toString(BuiltInDrills.WITH_ETCD.indexOf(drill.id()))));
    return play(
        drill,
        (cluster, session) -> {
          Cluster visible = new TraineeCluster(cluster);
          try (ConsoleStore store = ConsoleStore.ofTrainee(visible);
              var _ = new TerminalSocket(home.resolve("lifeboat"), visible, store::latest)) {
            cluster.start().toCompletableFuture().join();
            await()
                .atMost(LIMIT)
                .until(
                    () ->
                        session.view().tasks().stream()
                            .anyMatch(task -> task.stage() == TaskState.Stage.OPEN));
            runInShell(drill.solution(), home);
          }
        });
  }

  private static void runInShell(List<String> lines, Path home) throws Exception {
    String prologue =
        """
        set -ex
        lifeboat() { "$JAVA" -XX:TieredStopAtLevel=1 io.lifeboat.console.Launcher "$@"; }
        eval "$(lifeboat env)"
        """;
    Path output = home.resolve("output");
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", prologue + String.join("\n", lines))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    shell
        .environment()
        .put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    for (String name : List.of("DATA", "CONFIG", "STATE", "CACHE")) {
      shell.environment().put("XDG_" + name + "_HOME", home.toString());
    }
    Process process = shell.start();
    try {
      assertThat(process.waitFor(LIMIT.dividedBy(2)) && process.exitValue() == 0)
          .as(() -> contentOf(output.toFile(), StandardCharsets.UTF_8))
          .isTrue();
    } finally {
      process.destroyForcibly();
    }
  }
}
