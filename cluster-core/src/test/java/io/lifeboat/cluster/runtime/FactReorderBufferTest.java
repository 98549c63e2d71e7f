package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import org.junit.jupiter.api.Test;

class FactReorderBufferTest {
  @Test
  void fullBufferReleasesEarliestFactAtOnce() {
    FactReorderBuffer buffer = new FactReorderBuffer();
    for (int i = 0; i <= FactReorderBuffer.MAX_HELD; i++) {
      assertThat(buffer.next(0)).isNull();
      buffer.add(new FactRecord(i, 100 + i, "n1", null, new Fact.FactsDropped(1)));
    }

    assertThat(buffer.next(0).atMicros()).isEqualTo(100);
    assertThat(buffer.next(0)).isNull();
  }
}
