package io.lifeboat.cluster.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.ListSink;
import io.lifeboat.cluster.model.NodeId;
import org.junit.jupiter.api.Test;

class DiskMonitorTest {
  private static final NodeId N1 = NodeId.of(1);

  private final ListSink sink = new ListSink();
  private final DiskMonitor disk = new DiskMonitor(N1, sink);

  private void write(long... durationsMs) {
    for (long ms : durationsMs) {
      try (var _ = disk.startWrite()) {
        sink.micros += ms * 1_000;
      }
    }
  }

  @Test
  void reportsSlowWritesThatNoFaultCaused() {
    write(150, 1, 150, 1, 120, 150);

    assertThat(sink.facts).containsExactly(new Fact.DiskLatency(N1, true, 120));
  }

  @Test
  void reportsShorterWritesIfAllAreSlow() {
    write(45, 45, 45, 45, 45, 45, 45, 29, 45, 45, 45, 45, 45, 45, 45);
    assertThat(sink.facts).isEmpty();

    write(45);
    assertThat(sink.facts).containsExactly(new Fact.DiskLatency(N1, true, 45));
  }

  @Test
  void ignoresOccasionalSlowWrites() {
    write(5_000, 5_000, 1, 1, 1, 1, 1, 1, 1, 5_000, 99);

    assertThat(sink.facts).isEmpty();
  }

  @Test
  void recoversOnlyWhenNoWriteIsPending() {
    write(200, 200, 200);
    disk.sample();
    try (var _ = disk.startWrite()) {
      sink.micros += 10_000_000;
      disk.sample();
    }
    assertThat(sink.facts).hasSize(1);

    sink.micros += 5_000_000;
    disk.sample();

    assertThat(sink.facts).hasSize(2).last().isEqualTo(new Fact.DiskLatency(N1, false, 10_000));
  }
}
