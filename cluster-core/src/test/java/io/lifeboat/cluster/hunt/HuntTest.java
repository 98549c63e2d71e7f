package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The course of a hunt, with runs that take no time. */
@Timeout(300)
class HuntTest implements HuntListener {
  private static final Symptom LOST = new Symptom(Symptom.Kind.SAFETY, "linearizable", "", "Lost.");
  private static final Symptom TRACE = new Symptom(Symptom.Kind.STACK_TRACE, "Error", "here", "");

  private final AtomicLong nanos = new AtomicLong();
  private final List<Finding> found = new ArrayList<>();
  private final List<Finding> finished = new ArrayList<>();
  private boolean interruptAtFinding;

  @Test
  void findingIsShrunkCountedAndReportedOnce() throws Exception {
    AtomicInteger wholeRuns = new AtomicInteger();

    HuntProgress end =
        hunt(
            null,
            5,
            1,
            (plan, whole) -> {
              boolean misses = whole && wholeRuns.incrementAndGet() == 2;
              return trial(
                  plan,
                  has(plan, "heal-all") && !misses ? List.of(LOST) : List.of(),
                  List.of(),
                  null);
            });

    Finding finding = finished.getFirst();
    assertThat(finding.plan().allSteps())
        .extracting(DrawnStep::word)
        .containsExactly("switch", "heal-all");
    assertThat(List.of(finding.reproduced(), finding.tried())).containsExactly(4, 5);
    assertThat(finding.drawnSteps()).isEqualTo(found.getFirst().plan().size());
    assertThat(List.of(end.runs(), end.findings(), end.repeats())).containsExactly(5, 1, 4);
    assertThat(end.verdict()).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void huntStopsAtTimeLimit() throws Exception {
    HuntProgress end =
        hunt(
            Duration.ofMinutes(1),
            null,
            1,
            (plan, _) -> {
              nanos.addAndGet(TimeUnit.SECONDS.toNanos(20));
              return trial(plan, List.of(), List.of(), null);
            });

    assertThat(end.runs()).isEqualTo(3);
    assertThat(end.verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void inconclusiveRunsProduceNoFindings() throws Exception {
    HuntProgress end =
        hunt(null, 4, 1, (plan, _) -> trial(plan, List.of(), List.of(), "Too busy."));

    assertThat(found).isEmpty();
    assertThat(end.verdict()).isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void attributesSharedTraceToRunReproducingItAlone() throws Exception {
    CountDownLatch together = new CountDownLatch(2);

    hunt(
        null,
        2,
        6,
        (plan, _) -> {
          if (together.getCount() > 0) {
            together.countDown();
            together.await();
            return trial(plan, List.of(), List.of(TRACE), null);
          }
          return trial(plan, plan.seed() == 2 ? List.of(TRACE) : List.of(), List.of(), null);
        });

    assertThat(finished).extracting(finding -> finding.plan().seed()).containsExactly(2L);
  }

  @Test
  void reportsFindingBeforeShrinkingIsInterrupted() {
    interruptAtFinding = true;

    assertThatThrownBy(
            () -> hunt(null, 5, 1, (plan, _) -> trial(plan, List.of(LOST), List.of(), null)))
        .isInstanceOf(InterruptedException.class);

    assertThat(found).hasSize(1);
    assertThat(finished).isEmpty();
  }

  @Test
  void abandonsRunAtTimeLimit() throws Exception {
    Plan plan = new PlanGenerator(EngineKind.ATOMIX, false, null).generate(1);
    TrialPool.Runner endless =
        (_, _) -> {
          new CountDownLatch(1).await();
          return trial(plan, List.of(LOST), List.of(), null);
        };

    try (TrialPool pool = new TrialPool(endless, 1, () -> true)) {
      pool.start(plan, false, 1);

      assertThat(pool.next(60_000)).isEqualTo(Trial.timedOut(plan));
    }
  }

  @Test
  void admitsClustersSequentiallyWhileCpuHasHeadroom() {
    double[] load = {0.1};
    CpuHeadroom headroom = new CpuHeadroom(() -> load[0], nanos::get);
    List<Boolean> admitted = new ArrayList<>();

    for (double used : new double[] {0.1, 1, 1, -1, 0.5}) {
      load[0] = used;
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
      admitted.add(headroom.getAsBoolean());
      assertThat(headroom.getAsBoolean()).as("a second one at once").isFalse();
    }

    assertThat(admitted).containsExactly(true, true, false, false, true);
  }

  @Test
  void traceBelongsToRunThatStartedItsThread() throws Exception {
    StackTraceCollector traces = new StackTraceCollector();
    Thread foreign = new Thread(() -> traces.report(new IllegalStateException(), "foreign"));
    CompletableFuture<StackTraceCollector.Capture> watched = new CompletableFuture<>();
    Thread.ofPlatform().start(() -> watched.complete(traces.startCapture()));
    try (StackTraceCollector.Capture other = watched.get();
        StackTraceCollector.Capture own = traces.startCapture()) {
      Thread.ofPlatform()
          .start(() -> traces.report(new Error(new ArithmeticException()), "own"))
          .join();
      foreign.start();
      foreign.join();

      assertThat(own.attributedTraces())
          .extracting(Symptom::subject)
          .containsExactly("ArithmeticException");
      assertThat(other.attributedTraces()).isEmpty();
      assertThat(other.ambiguousTraces())
          .isEqualTo(own.ambiguousTraces())
          .extracting(Symptom::evidence)
          .containsExactly("foreign");
    }
  }

  private HuntProgress hunt(Duration time, Integer runs, int atOnce, TrialPool.Runner runner)
      throws Exception {
    HuntSettings settings =
        new HuntSettings(
            1,
            time,
            runs,
            EngineKind.ATOMIX,
            null,
            false,
            Set.of(SwitchName.VOTE_GUARD),
            TimeMode.REAL);
    Hunt hunt = new Hunt(settings, this, runner, atOnce, () -> true, nanos::get);
    hunt.run();
    return hunt.progress();
  }

  private static Trial trial(
      Plan plan, List<Symptom> symptoms, List<Symptom> suspicions, String doubt) {
    return new Trial(plan, symptoms, suspicions, doubt, Set.of(), 60_000, null);
  }

  private static boolean has(Plan plan, String word) {
    return plan.steps().stream().anyMatch(step -> step.word().equals(word));
  }

  @Override
  public void onFound(Finding finding) {
    found.add(finding);
    if (interruptAtFinding) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void onFinished(Finding finding) {
    finished.add(finding);
  }

  @Override
  public void onProgress(HuntProgress progress) {}

  @Override
  public void onUndecided(long seed, String reason) {}

  @Override
  public void onShrunk(Finding finding) {}

  @Override
  public void onFoundAgain(Finding finding) {}
}
