package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import io.lifeboat.cluster.checker.Verdict;
import java.util.Iterator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityWatchTest {

  @ParameterizedTest
  @CsvSource({
    "1.0, false, 10000, NOT_KNOWN",
    "0.8, false, 10000, BROKEN",
    "-1, false, 10000, BROKEN",
    "1.0, false, 7000, BROKEN",
    "1.0, false, 0, BROKEN",
    "0.8, true, 10000, NOT_KNOWN",
    "0.8, true, 7000, BROKEN"
  })
  void onlyClusterThatStillCommitsOnSaturatedMachineGetsNoVerdict(
      double cpuLoad, boolean isDiskSlow, long commitsUntilMs, Verdict verdict) {
    CapacityWatch watch = new CapacityWatch(() -> cpuLoad);
    for (long ms = 0; ms <= 10_000; ms += 100) {
      watch.observe(ms, 50 + Math.min(ms, commitsUntilMs), isDiskSlow && ms < 5_000);
    }

    RecoveryResult result =
        new RecoveryResult(
            RecoveryResult.Stage.NO_WRITE, "No write.", false, 10_000, 0, watch.isTooSlow(10_000));

    assertThat(result.verdict()).isEqualTo(verdict);
    assertThat(result.describe().contains("too busy")).isEqualTo(verdict == Verdict.NOT_KNOWN);
  }

  @Test
  void unknownLoadDoesNotHideSaturation() {
    Iterator<Double> loads = Iterators.cycle(-1.0, 1.0);
    CapacityWatch watch = new CapacityWatch(loads::next);
    for (long ms = 0; ms <= 10_000; ms += 100) {
      watch.observe(ms, 50 + ms, false);
    }

    assertThat(watch.isTooSlow(10_000)).isTrue();
  }
}
