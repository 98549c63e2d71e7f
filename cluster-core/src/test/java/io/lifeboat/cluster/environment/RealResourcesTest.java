package io.lifeboat.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class RealResourcesTest {
  @Test
  void readingsInQuickSuccessionNeverClaimAnIdleMachine() {
    double[] loads = DoubleStream.generate(new RealResources()::cpuLoad).limit(20).toArray();

    assertThat(loads).doesNotContain(0);
  }
}
