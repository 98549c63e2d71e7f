package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProcessorWaitTest {
  @Test
  void sumsDelaysAndIgnoresTimerJitter() {
    ProcessorWait wait = new ProcessorWait();
    wait.ran(TimeUnit.MILLISECONDS.toNanos(3));
    assertThat(wait.ms()).isZero();
    wait.ran(TimeUnit.MILLISECONDS.toNanos(40));
    wait.ran(TimeUnit.MILLISECONDS.toNanos(60));
    assertThat(wait.ms()).isEqualTo(100);
  }
}
