package io.lifeboat.cluster.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.environment.Environment;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SchedulingDelayMeterTest {
  @Test
  void sumsDelaysAndIgnoresTimerJitter() {
    SchedulingDelayMeter wait = new SchedulingDelayMeter(Environment.system());
    wait.recordDelay(TimeUnit.MILLISECONDS.toNanos(3));
    assertThat(wait.totalMs()).isZero();
    wait.recordDelay(TimeUnit.MILLISECONDS.toNanos(40));
    wait.recordDelay(TimeUnit.MILLISECONDS.toNanos(60));
    assertThat(wait.totalMs()).isEqualTo(100);
  }
}
