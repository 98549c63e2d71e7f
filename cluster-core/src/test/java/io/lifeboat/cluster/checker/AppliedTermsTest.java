package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.checker.Facts.N1;
import static io.lifeboat.cluster.checker.Facts.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** n1 led term 1 and has an entry at index 11 that n2, the leader of term 2, has replaced. */
class AppliedTermsTest {
  private static final Fact OLD_LOG = new Fact.LogShape(N1, 1, 11, 0, List.of(new TermRun(1, 1)));
  private static final Fact NEW_LOG =
      new Fact.LogShape(N2, 1, 500, 0, List.of(new TermRun(1, 1), new TermRun(11, 2)));

  private static Fact applied(NodeId node, long index) {
    return new Fact.NodeLevels(node, 2, N2, index, index, index);
  }

  private static @Nullable Contradiction check(Fact... facts) {
    StateMachineSafety[] check = {StateMachineSafety.start(true, false)};
    Facts.feed(record -> check[0] = check[0].next(record), facts);
    return check[0].finding().contradiction();
  }

  @Test
  void detectsAppliedUncommittedEntryInEitherOrder() {
    assertThat(check(applied(N2, 500), NEW_LOG, applied(N1, 11), OLD_LOG))
        .isEqualTo(new Contradiction.DifferentEntries(N2, N1, 11, 11, List.of(2L, 4L)));
    assertThat(check(applied(N1, 11), OLD_LOG, applied(N2, 500), NEW_LOG))
        .isEqualTo(new Contradiction.DifferentEntries(N1, N2, 11, 11, List.of(2L, 4L)));
  }

  @Test
  void unappliedEntryMayDiffer() {
    assertThat(check(applied(N2, 500), NEW_LOG, applied(N1, 10), OLD_LOG)).isNull();
  }

  @Test
  void restartResetsAppliedIndex() {
    assertThat(check(applied(N2, 500), NEW_LOG, applied(N1, 500), Facts.started(N1), OLD_LOG))
        .isNull();
  }
}
