package io.lifeboat.cluster.fact;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommittedLogTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final TermRun FIRST = new TermRun(1, 1);
  private static final CommittedLog START = CommittedLog.NONE.next(new Fact.LeaderReady(N1, 1, 1));

  @Test
  void uncommittedHigherTermReplacesNothingAndIsItselfReplaced() {
    List<TermRun> deposed = List.of(FIRST, new TermRun(10, 2));
    List<TermRun> winner = List.of(FIRST, new TermRun(15, 3));
    CommittedLog log =
        START
            .next(new Fact.LogShape(N2, 1, 12, 0, deposed))
            .next(new Fact.NodeLevels(N2, 2, N2, 9, 9, 12));
    assertThat(log.validIndex(List.of(FIRST), 0, 14)).isEqualTo(14);

    log = log.next(new Fact.LogShape(N1, 1, 15, 0, winner)).next(new Fact.LeaderReady(N1, 3, 15));
    assertThat(log.validIndex(winner, 0, 40)).isEqualTo(40);
    assertThat(log.validIndex(deposed, 0, 12)).isEqualTo(9);
  }

  @Test
  void termThatALaterLeaderCommitsOutlastsCompactionAndRestart() {
    CommittedLog log =
        START
            .next(
                new Fact.LogShape(
                    N2, 1, 12, 0, List.of(FIRST, new TermRun(10, 2), new TermRun(12, 3))))
            .next(new Fact.LeaderReady(N2, 3, 12))
            .next(new Fact.NodeLevels(N2, 3, N2, 90, 90, 90))
            .next(new Fact.LogShape(N2, 80, 90, 85, List.of(new TermRun(80, 3))))
            .next(new Fact.NodeLevels(N2, 3, null, 0, 0, 90));

    assertThat(log.commitIndex()).isEqualTo(90);
    assertThat(log.validIndex(List.of(FIRST), 0, 30)).isEqualTo(9);
    assertThat(log.validIndex(List.of(FIRST), 85, 30)).as("ends before its snapshot").isEqualTo(85);
    assertThat(log.validIndex(List.of(FIRST), 85, 99)).as("contradicts its snapshot").isEqualTo(85);
  }

  @Test
  void restoreIsUndoneOnlyOnce() {
    CommittedLog log = START.next(restored("kept", 5)).next(restored("undone", 9));
    assertThat(log.restoresAfter(5)).containsExactly("undone");

    log = log.next(new Fact.QuorumRecovered(N1, 12, List.of(N2), 0, "old", List.of("undone")));
    assertThat(log.restoresAfter(0)).containsExactly("kept");
  }

  private static Fact restored(String name, long index) {
    return new Fact.BackupRestored(
        new BackupInfo(name, 1, 1, 1, "2026-01-01T00:00:00Z"), index, null);
  }
}
