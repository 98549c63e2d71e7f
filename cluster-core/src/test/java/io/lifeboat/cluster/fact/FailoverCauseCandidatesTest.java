package io.lifeboat.cluster.fact;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FailoverCauseCandidatesTest {
  private static final NodeId N1 = NodeId.of(1);
  private FailoverCauseCandidates candidates = FailoverCauseCandidates.NONE;

  private @Nullable FailoverCause causeAfter(Fact fact) {
    candidates = candidates.next(new FactRecord(1, 0, FactRecord.CONDUCTOR, null, fact));
    return candidates.findCause(N1, 0, 0);
  }

  @Test
  void attributesFailoverToRestartAfterDiskSpaceRecovers() {
    assertThat(causeAfter(new Fact.DiskSpace(N1, "/data", 1, 10))).isNull();
    assertThat(causeAfter(new Fact.DiskSpace(N1, "/data", 50, 10)))
        .isEqualTo(FailoverCause.RESTART);
    assertThat(causeAfter(new Fact.NodeStarting(N1))).isNull();
  }
}
