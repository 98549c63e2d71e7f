package io.lifeboat.cluster.degradation.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimeMeterTest {
  private static final long HOUR_MILLIS = 3_600_000;

  private long cpuMillis = 7_000;
  private long wallMillis = -3;

  private TimeMeter start() {
    return new TimeMeter(
        TimeLimit.of(50, 5),
        () -> TimeUnit.MILLISECONDS.toNanos(cpuMillis),
        () -> TimeUnit.MILLISECONDS.toNanos(wallMillis));
  }

  private Optional<String> after(TimeMeter spent, int samples, long cpuEach, long wallEach) {
    Optional<String> excess = Optional.empty();
    for (int i = 0; i < samples; i++) {
      cpuMillis += cpuEach;
      wallMillis += wallEach;
      excess = spent.exceededLimit();
    }
    return excess;
  }

  @Test
  void stallCountsAsOneStepEvenWhenChargedAsProcessorTime() {
    TimeMeter spent = start();
    assertThat(after(spent, 10, HOUR_MILLIS, HOUR_MILLIS)).isEmpty();
    assertThat(after(spent, 1, 1, 1)).contains("more than 50 ms of processor time");
  }

  @Test
  void busyWorkExceedsCpuTimeLimit() {
    TimeMeter spent = start();
    assertThat(after(spent, 25, 2, 2)).isEmpty();
    assertThat(after(spent, 1, 2, 2)).contains("more than 50 ms of processor time");
  }

  @Test
  void blockedWorkExceedsElapsedTimeLimit() {
    TimeMeter spent = start();
    assertThat(after(spent, 250, 0, 2)).isEmpty();
    assertThat(after(spent, 1, 0, 2)).contains("longer than 500 ms");
  }

  @Test
  void usesElapsedTimeWhenCpuTimeIsUnavailable() {
    cpuMillis = -1;
    TimeMeter spent = start();
    assertThat(after(spent, 1, 0, HOUR_MILLIS)).isEmpty();
    assertThat(after(spent, 15, 0, 3)).isEmpty();
    assertThat(after(spent, 1, 0, 3)).isPresent();
  }

  @Test
  void rejectsLimitReachableBySingleStall() {
    assertThatThrownBy(() -> TimeLimit.of(5, 5)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new TimeLimit(9, 8, 1)).isInstanceOf(IllegalArgumentException.class);
  }
}
