package io.lifeboat.console.application.scenario.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.ComparisonReader;
import io.lifeboat.console.application.scenario.comparison.ComparisonController.Progress;
import io.lifeboat.console.application.text.ComparisonMsg;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonControllerTest {
  private static final ComparisonRequest ORDER =
      new ComparisonRequest("leader-loss", List.of(ComparedCluster.NONE, ComparedCluster.RETRY), 7);

  private final LinkedBlockingQueue<Runnable> home = new LinkedBlockingQueue<>();
  private final List<String> told = new ArrayList<>();

  private ComparisonController createController(ComparisonRunner runner) {
    ComparisonController comparisons =
        new ComparisonController(runner, Thread.ofPlatform().daemon().factory(), home::add);
    comparisons.setOnChange(() -> told.add(line(comparisons)));
    return comparisons;
  }

  private static String line(ComparisonController comparisons) {
    Progress progress = comparisons.progress();
    ComparisonResults shown = comparisons.view();
    return (progress == null ? "idle" : progress.number() + (progress.ending() ? " ending" : ""))
        + ", "
        + (shown == null ? 0 : shown.columns().size());
  }

  /** Does what was handed to the thread of the window, which is this one, until that is so. */
  private void until(BooleanSupplier condition) {
    Awaitility.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          for (Runnable task = home.poll(); task != null; task = home.poll()) {
            task.run();
          }
          return condition.getAsBoolean();
        });
  }

  private static ComparisonMsg said(ComparisonController comparisons) {
    return (ComparisonMsg) note(comparisons).words().key();
  }

  private static Note note(ComparisonController comparisons) {
    return Objects.requireNonNull(comparisons.note());
  }

  private static ComparisonResults shown(ComparisonController comparisons) {
    return Objects.requireNonNull(comparisons.view());
  }

  @Test
  void runsVariantsSequentiallyAndReportsProgress() {
    List<String> ran = new ArrayList<>();
    ComparisonController comparisons =
        createController((scenario, config, variant) -> {
          ran.add(variant.name() + " " + config.seed() + " " + config.policy().fileName());
          return ComparedRuns.run(scenario.name(), config.seed(), variant);
        });
    comparisons.run(ORDER);
    assertThat(comparisons.isBusy()).isTrue();
    until(() -> !comparisons.isBusy());
    assertThat(ran).containsExactly("none 7 conservative.lua", "retry 7 conservative.lua");
    assertThat(told).containsExactly("1, 0", "1, 0", "1, 1", "2, 1", "2, 2", "idle, 2");
    assertThat(said(comparisons)).isEqualTo(ComparisonMsg.NOTE_DONE);
    assertThat(note(comparisons).error()).isFalse();
    var column = shown(comparisons).columns().getFirst();
    assertThat(column.figures())
        .containsEntry(ComparisonMetric.ACKNOWLEDGED, 1_600L)
        .containsEntry(ComparisonMetric.LOST, 2L)
        .containsEntry(ComparisonMetric.DETECTED, 176.4)
        .doesNotContainKeys(
            ComparisonMetric.RECOVERED, ComparisonMetric.P99, ComparisonMetric.WRONG);
    assertThat(column.clients().bars().getFirst().load()).isEqualTo(200);
    assertThat(shown(comparisons).scale()).isEqualTo(300);
    assertThat(shown(comparisons).maxSeconds()).isEqualTo(15);
  }

  @Test
  void ignoresRequestsWhileComparisonRuns() {
    CountDownLatch go = new CountDownLatch(1);
    AtomicInteger ran = new AtomicInteger();
    ComparisonController comparisons =
        createController((scenario, config, variant) -> {
          ran.incrementAndGet();
          go.await();
          return ComparedRuns.run(scenario.name(), config.seed(), variant);
        });
    comparisons.run(ORDER);
    comparisons.run(ORDER);
    comparisons.open(Path.of("nowhere.json"));
    go.countDown();
    until(() -> !comparisons.isBusy());
    assertThat(ran).hasValue(2);
    assertThat(said(comparisons)).isEqualTo(ComparisonMsg.NOTE_DONE);
  }

  @Test
  void cancelInterruptsOnceAndKeepsPartialResults() {
    AtomicInteger interruptions = new AtomicInteger();
    ComparisonController comparisons =
        createController((scenario, config, variant) -> {
          if (variant.level() != ToleranceLevel.NONE) {
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException e) {
              interruptions.incrementAndGet();
              throw e;
            }
          }
          return ComparedRuns.run(scenario.name(), config.seed(), variant);
        });
    comparisons.cancel();
    comparisons.run(ORDER);
    until(() -> Objects.requireNonNull(comparisons.progress()).number() == 2);
    comparisons.cancel();
    comparisons.cancel();
    assertThat(told).contains("2 ending, 1");
    until(() -> !comparisons.isBusy());
    assertThat(interruptions).hasValue(1);
    assertThat(said(comparisons)).isEqualTo(ComparisonMsg.NOTE_CANCELLED);
    assertThat(note(comparisons).words().arguments()).containsExactly(1, 2);
    assertThat(shown(comparisons).columns()).hasSize(1);
  }

  @Test
  void closeAbortsRunAndAwaitsTermination() {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    ComparisonController comparisons =
        createController((scenario, config, variant) -> {
          begun.countDown();
          try {
            new CountDownLatch(1).await();
          } finally {
            ended.countDown();
          }
          throw new AssertionError("never reached");
        });
    comparisons.close();
    comparisons.run(ORDER);
    until(() -> begun.getCount() == 0);
    comparisons.close();
    assertThat(ended.getCount()).isZero();
  }

  @Test
  void showsErrorMessageWhenRunFails() {
    ComparisonController comparisons =
        createController((scenario, config, variant) -> {
          throw new IllegalStateException("no space left");
        });
    comparisons.run(ORDER);
    until(() -> !comparisons.isBusy());
    assertThat(note(comparisons).error()).isTrue();
    assertThat(said(comparisons)).isEqualTo(ComparisonMsg.NOTE_FAILED);
    assertThat(String.valueOf(note(comparisons).words().arguments().getLast()))
        .contains("no space left");
    assertThat(comparisons.view()).isNull();
  }

  @Test
  void savesAndOpensReports(@TempDir Path folder) throws Exception {
    ComparisonController comparisons =
        createController(
            (scenario, config, it) -> ComparedRuns.run(scenario.name(), config.seed(), it));
    comparisons.run(ORDER);
    until(() -> !comparisons.isBusy());
    ComparisonResults before = shown(comparisons);
    comparisons.save(folder.resolve("saved"));
    until(() -> !comparisons.isBusy());
    assertThat(said(comparisons)).isEqualTo(ComparisonMsg.NOTE_SAVED);
    Path saved = folder.resolve("saved.json");
    assertThat(ComparisonReader.parse(Files.readString(saved)).runs()).hasSize(2);
    comparisons.save(folder.resolve("saved"));
    until(() -> !comparisons.isBusy());
    assertThat(said(comparisons)).isEqualTo(ComparisonMsg.FILE_EXISTS);

    ComparisonController other = createController(refusing());
    other.open(saved);
    until(() -> !other.isBusy());
    assertThat(said(other)).isEqualTo(ComparisonMsg.NOTE_OPENED);
    assertThat(shown(other)).isEqualTo(before);
    assertRefused(other, folder.resolve("none.json"), null, ComparisonMsg.FILE_UNREADABLE);
    assertRefused(other, folder.resolve("bad.json"), "{\"runs\": 3}", ComparisonMsg.FILE_NO_REPORT);
    assertThat(shown(other)).isEqualTo(before);
  }

  private void assertRefused(
      ComparisonController comparisons, Path file, @Nullable String text, ComparisonMsg why)
      throws Exception {
    if (text != null) {
      Files.writeString(file, text);
    }
    comparisons.open(file);
    until(() -> !comparisons.isBusy());
    assertThat(said(comparisons)).isEqualTo(why);
    assertThat(note(comparisons).error()).isTrue();
  }

  private static ComparisonRunner refusing() {
    return (scenario, config, variant) -> {
      throw new AssertionError("nothing was to be run");
    };
  }

  @Test
  void loadsScenarioDescriptionsOnRefresh() {
    ComparisonController comparisons = createController(refusing());
    assertThat(comparisons.summaries().find("leader-loss")).isEmpty();
    comparisons.summaries().load(() -> {});
    until(() -> comparisons.summaries().find("leader-loss").isPresent());
    ScenarioSummary offer = comparisons.summaries().find("leader-loss").orElseThrow();
    assertThat(offer.durationMs()).isEqualTo(15_000);
    assertThat(offer.description("en")).isNotBlank().isNotEqualTo(offer.description("zh"));
  }

  @Test
  void buildsEquivalentCommandLine() {
    assertThat(ORDER.commandLine())
        .isEqualTo("lifeboat compare leader-loss --levels none --strategies retry --seed 7");
    List<String> words =
        List.of(ComparedCluster.values()).stream().map(ComparedCluster::id).toList();
    assertThat(words)
        .containsExactly(
            "none",
            "low",
            "medium",
            "high",
            "nothing",
            "retry",
            "degrade",
            "backup",
            "backup+retry+degrade",
            "raft",
            "paxos",
            "etcd");
  }
}
