package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistorySpaceBudgetTest {
  private static final Fact OPERATIONS = new Fact.OperationHistory(1, List.of(), 1, 0);
  private static final Fact LEVEL = new Fact.ReplicaDigest(NodeId.of(1), 1, "0011223344556677");
  private static final Fact EVENT = new Fact.NodeKilled(NodeId.of(1), null);

  private long free = Long.MAX_VALUE;
  private final HistorySpaceBudget space =
      new HistorySpaceBudget(HistoryWriter.DEFAULT_MAX_BYTES, () -> free);

  @Test
  void fitsFullDayPlusMillionWrites() {
    long day = 8 * 60 * 1_700_000L;
    long millionWrites = 1_000_000 * 250L;

    assertThat(space.updateSize(day + millionWrites)).isNull();
    assertThat(List.of(OPERATIONS, LEVEL, EVENT)).noneMatch(space::shouldOmit);
  }

  @Test
  void keepsOnlyEventsWhenDiskIsNearlyFull() {
    assertThat(space.updateSize(HistorySpaceBudget.DISK_CHECK_BYTES)).isNull();
    free = HistorySpaceBudget.DISK_RESERVE - 1;

    assertThat(space.updateSize(2 * HistorySpaceBudget.DISK_CHECK_BYTES))
        .isEqualTo(HistoryNote.Kind.LEVELS_LEFT_OUT);
    assertThat(space.updateSize(3 * HistorySpaceBudget.DISK_CHECK_BYTES)).isNull();
    assertThat(List.of(OPERATIONS, LEVEL)).allMatch(space::shouldOmit);
    assertThat(space.shouldOmit(EVENT)).isFalse();
  }
}
