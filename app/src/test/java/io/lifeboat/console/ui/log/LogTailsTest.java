package io.lifeboat.console.ui.log;

import static io.lifeboat.console.ui.log.LogTails.Entry.CONFLICT;
import static io.lifeboat.console.ui.log.LogTails.Entry.CURRENT;
import static io.lifeboat.console.ui.log.LogTails.Entry.EARLIER;
import static io.lifeboat.console.ui.log.LogTails.Entry.NONE;
import static io.lifeboat.console.ui.log.LogTails.Entry.UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.console.application.state.Facts;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogTailsTest {
  private static final int COLUMNS = 6;

  /** The node's log has term 1 up to this index, and term 2 after it. */
  private static void log(Facts facts, int node, long ofFirstTerm, long commit, long last) {
    List<TermRun> runs =
        last > ofFirstTerm
            ? List.of(new TermRun(1, 1), new TermRun(ofFirstTerm + 1, 2))
            : List.of(new TermRun(1, 1));
    facts.add(
        new Fact.NodeLevels(
            NodeId.of(node), runs.size(), NodeId.of(runs.size()), commit, commit, last));
    facts.add(new Fact.LogShape(NodeId.of(node), 1, last, 0, runs));
  }

  @Test
  void logOfDeadNodeIsNotCurrent() {
    Facts facts = Facts.healthy(3).ready(2, 2);
    log(facts, 1, 10, 20, 20);
    log(facts, 2, 10, 20, 20);
    log(facts, 3, 10, 20, 20);

    LogTails ends = LogTails.of(facts.killed(1).state(), COLUMNS);

    assertThat(ends.rows().get(0).runs()).isFalse();
    assertThat(ends.rows().get(0).entries()).containsOnly(EARLIER);
    assertThat(ends.rows().get(1).entries()).containsOnly(CURRENT);
  }

  @Test
  void marksOldLeaderDivergentEntriesAsConflicts() {
    Facts facts = Facts.healthy(3).isolated(1, 3).ready(2, 2);
    log(facts, 1, 12, 10, 12);
    log(facts, 2, 10, 13, 14);
    log(facts, 3, 10, 13, 13);

    LogTails ends = LogTails.of(facts.state(), COLUMNS);

    assertThat(ends.isBroken()).isFalse();
    assertThat(ends.rows().get(0).entries())
        .containsExactly(EARLIER, EARLIER, CONFLICT, CONFLICT, NONE, NONE);
    assertThat(ends.rows().get(1).entries())
        .containsExactly(EARLIER, EARLIER, CURRENT, CURRENT, CURRENT, UNCOMMITTED);
  }

  @Test
  void endOfLaggingLogStaysVisible() {
    Facts facts = Facts.healthy(3).killed(1).ready(2, 2);
    log(facts, 1, 10, 10, 10);
    log(facts, 2, 10, 900, 900);
    log(facts, 3, 10, 900, 900);

    LogTails ends = LogTails.of(facts.state(), COLUMNS);

    assertThat(ends.isBroken()).isTrue();
    assertThat(ends.rows().get(0).entries())
        .containsExactly(EARLIER, EARLIER, EARLIER, NONE, NONE, NONE);
    assertThat(ends.rows().get(1).entries())
        .containsExactly(EARLIER, EARLIER, EARLIER, CURRENT, CURRENT, CURRENT);
  }
}
