package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StepRunnerTest {
  private static final long MS = 1_000_000;

  private final List<Long> timesMs = List.of(10L, 10L, 30L);
  private final List<String> taken = new ArrayList<>();
  private long patienceMs;
  private long nowMs;

  private final StepRunner runner =
      new StepRunner(
          timesMs.size(),
          new StepRunner.Script() {
            @Override
            public OptionalLong dueSince(int index, long nowNanos) {
              return StepRunner.dueAt(timesMs.get(index) * MS, nowNanos);
            }

            @Override
            public boolean isReady(int index, long waitedMs) {
              return index > 0 || waitedMs >= patienceMs;
            }

            @Override
            public void perform(int index) {
              taken.add(index + " at " + nowMs);
            }
          });

  private void advanceTo(long ms) {
    nowMs = ms;
    runner.advance(ms * MS);
  }

  @Test
  void takesStepsInOrderAtTheirTimes() {
    LongStream.of(9, 10, 29, 31).forEach(this::advanceTo);

    assertThat(taken).containsExactly("0 at 10", "1 at 10", "2 at 31");
    assertThat(runner.isDone()).isTrue();
  }

  @Test
  void waitingStepHoldsUpLaterOnesAndCountsFromItsTime() {
    patienceMs = 50;

    advanceTo(59);
    assertThat(runner.remaining()).isEqualTo(3);
    advanceTo(60);

    assertThat(taken).containsExactly("0 at 60", "1 at 60", "2 at 60");
  }

  @Test
  void abortDropsRemainingSteps() {
    advanceTo(10);
    runner.abort();
    advanceTo(30);

    assertThat(taken).hasSize(2);
    assertThat(runner.isDone()).isTrue();
  }
}
