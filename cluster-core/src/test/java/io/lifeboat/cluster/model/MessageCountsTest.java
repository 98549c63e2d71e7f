package io.lifeboat.cluster.model;

import static io.lifeboat.cluster.model.MessageKind.APPEND;
import static io.lifeboat.cluster.model.MessageKind.HEARTBEAT;
import static io.lifeboat.cluster.model.MessageKind.VOTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageCountsTest {
  private static final Map<MessageKind, Long> COUNTS = Map.of(APPEND, 3L, VOTE, 0L);

  @Test
  void copyEqualsSourceMapAndKeepsZeros() {
    MessageCounts counts = MessageCounts.copyOf(COUNTS);
    assertThat(counts).isEqualTo(COUNTS).hasSameHashCodeAs(COUNTS).doesNotContainKey(HEARTBEAT);
    assertThat(Map.copyOf(counts)).isEqualTo(COUNTS);
    assertThat(counts.of(HEARTBEAT)).isZero();
  }

  @Test
  void sumIncludesKindsFromBothOperands() {
    MessageCounts sum =
        MessageCounts.copyOf(COUNTS).plus(MessageCounts.NONE.with(APPEND, 4).with(HEARTBEAT, 1));
    assertThat(sum).isEqualTo(Map.of(APPEND, 7L, VOTE, 0L, HEARTBEAT, 1L));
    assertThat(sum.sum()).isEqualTo(8);
  }

  @Test
  void isImmutable() {
    assertThatThrownBy(MessageCounts.copyOf(COUNTS)::clear)
        .isInstanceOf(UnsupportedOperationException.class);
  }
}
