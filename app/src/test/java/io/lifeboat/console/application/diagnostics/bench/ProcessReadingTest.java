package io.lifeboat.console.application.diagnostics.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ProcessReadingTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void groupsThreadsByName() {
    assertThat(CpuGroup.of("QuantumRenderer-0")).isEqualTo(CpuGroup.RENDERER);
    assertThat(CpuGroup.of("JavaFX Application Thread")).isEqualTo(CpuGroup.WINDOW);
    assertThat(CpuGroup.of("console-state")).isEqualTo(CpuGroup.CONSOLE);
    assertThat(CpuGroup.of("raft-server-n1-0")).isEqualTo(CpuGroup.CLUSTER);
  }

  @Test
  void attributesUnaccountedCpuTimeToMachineGroup() {
    ProcessReading before =
        new ProcessReading(0, SECOND, Map.of(1L, SECOND / 2), Map.of(1L, CpuGroup.RENDERER));
    ProcessReading after =
        new ProcessReading(
            2 * SECOND,
            2 * SECOND,
            Map.of(1L, SECOND, 2L, SECOND / 4),
            Map.of(1L, CpuGroup.RENDERER, 2L, CpuGroup.CLUSTER));

    assertThat(after.coreSecondsSince(before)).isEqualTo(1);
    assertThat(after.coresSince(before)).isEqualTo(0.5);
    Map<CpuGroup, Double> shares = after.sharesSince(before);
    assertThat(shares.get(CpuGroup.RENDERER)).isCloseTo(0.25, within(1e-9));
    assertThat(shares.get(CpuGroup.CLUSTER)).isCloseTo(0.125, within(1e-9));
    assertThat(shares.get(CpuGroup.MACHINE)).isCloseTo(0.125, within(1e-9));
  }
}
