package io.lifeboat.cluster.storage.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReplicaProbeTest {

  @Test
  void remembersDigestAfterEachRecentCommand() {
    ReplicaProbe probe = new ReplicaProbe();
    int commands = ReplicaProbe.CAPACITY + 100;
    for (int i = 1; i <= commands; i++) {
      probe.onApplied(3L * i, i);
    }
    assertThat(probe.lastIndex()).isEqualTo(3L * commands);
    assertThat(probe.digestAt(3L * commands)).hasValue(commands);
    assertThat(probe.digestAt(3L * 101)).hasValue(101);
    assertThat(probe.digestAt(3L * 100)).as("forgotten").isEqualTo(OptionalLong.empty());
    assertThat(probe.digestAt(3L * commands - 1)).as("no command").isEqualTo(OptionalLong.empty());
  }

  @Test
  void snapshotReplacesDigestHistory() {
    ReplicaProbe probe = new ReplicaProbe();
    probe.onApplied(5, 50);
    probe.onRestored(90, 900);
    assertThat(probe.digestAt(5)).isEmpty();
    assertThat(probe.digestAt(90)).hasValue(900);
    assertThat(probe.lastIndex()).isEqualTo(90);
  }

  @Test
  void reappliedIndexDiscardsLaterDigests() {
    ReplicaProbe probe = new ReplicaProbe();
    probe.onApplied(5, 50);
    probe.onApplied(6, 60);
    probe.onApplied(5, 51);
    assertThat(probe.digestAt(5)).hasValue(51);
    assertThat(probe.digestAt(6)).isEmpty();
  }

  @Test
  void copiesMarkedStateOnlyWhenAwaited() {
    ReplicaProbe probe = new ReplicaProbe();
    MarkedState copy = new MarkedState(7, 0, 0, new TreeMap<>());
    var waiting = probe.expectMark(42);
    probe.onMark(41, () -> new MarkedState(Long.parseLong("nobody asks"), 0, 0, new TreeMap<>()));
    assertThat(waiting).isNotDone();
    probe.onMark(42, () -> copy);
    assertThat(waiting).isCompletedWithValue(copy);

    var given = probe.expectMark(43);
    probe.forgetMark(43);
    probe.onMark(43, () -> copy);
    assertThat(given).isNotDone();
  }

  @Test
  void correctionIsConsumedOnceAndClearedBySnapshot() {
    ReplicaProbe probe = new ReplicaProbe();
    probe.correctDigest(5);
    assertThat(probe.takeCorrection()).isEqualTo(5);
    assertThat(probe.takeCorrection()).isZero();
    probe.correctDigest(5);
    probe.onRestored(9, 90);
    assertThat(probe.takeCorrection()).isZero();
  }
}
