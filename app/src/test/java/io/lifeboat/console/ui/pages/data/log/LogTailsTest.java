package io.lifeboat.console.ui.pages.data.log;

import static io.lifeboat.console.ui.pages.data.log.LogTails.Entry.CONFLICT;
import static io.lifeboat.console.ui.pages.data.log.LogTails.Entry.CURRENT;
import static io.lifeboat.console.ui.pages.data.log.LogTails.Entry.EARLIER;
import static io.lifeboat.console.ui.pages.data.log.LogTails.Entry.NONE;
import static io.lifeboat.console.ui.pages.data.log.LogTails.Entry.UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
  void conflictsAreThoseOfTheLogPageAlsoWithoutLeaderAndIfCommitted() {
    Facts facts = Facts.healthy(3).isolated(1, 3).ready(2, 2);
    log(facts, 1, 12, 11, 12);
    log(facts, 2, 10, 13, 14);
    log(facts, 3, 10, 14, 14);

    for (ConsoleState state : List.of(facts.state(), facts.killed(2).state())) {
      assertThat(LogViewModel.of(state).rows().getFirst().differences())
          .containsExactly(new LogDifference(11, 12, true));
      assertThat(LogTails.of(state, COLUMNS).rows().getFirst().entries())
          .endsWith(CONFLICT, CONFLICT, NONE, NONE);
    }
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

  @Test
  void followerWithNewerReportIsNotAheadOfLeader() {
    Facts facts = Facts.healthy(3).ready(2, 2);
    log(facts, 1, 10, 20, 20);
    log(facts, 2, 10, 20, 20);
    log(facts, 3, 10, 24, 25);

    LogTails.Row leader = LogTails.of(facts.state(), COLUMNS).rows().get(1);

    assertThat(leader.entries())
        .containsExactly(CURRENT, CURRENT, CURRENT, CURRENT, CURRENT, UNCOMMITTED);
    assertThat(leader.lastIndex()).isEqualTo(25);
  }

  @Test
  void leaderThatLacksEntriesOfEarlierTermIsDrawnWithoutThem() {
    Facts facts = Facts.healthy(3).ready(2, 2);
    log(facts, 1, 22, 22, 22);
    log(facts, 2, 10, 20, 20);

    assertThat(LogTails.of(facts.state(), COLUMNS).rows().get(1).entries())
        .endsWith(CURRENT, NONE, NONE);
  }

  @ParameterizedTest
  @EnumSource(names = {"PAXOS", "ETCD"})
  void leaderHasWhatItsOwnFollowersCommitted(EngineKind engine) {
    Facts facts = Facts.starting(3, engine).ready(2, 2);
    facts.levels(1, 1, 0, 25).levels(2, 2, 2, 20).levels(3, 2, 2, 24);

    assertThat(LogTails.of(facts.state(), COLUMNS).rows().get(1).entries())
        .containsExactly(CURRENT, CURRENT, CURRENT, CURRENT, CURRENT, NONE);
  }

  @Test
  void slotGridShowsLeaderWithSlotsThatItsFollowersDecided() {
    Facts facts = Facts.starting(3, EngineKind.PAXOS).ready(2, 2).levels(2, 2, 2, 20);
    facts.add(new Fact.Slots(SlotRow.of(NodeId.of(2), 21, 22, _ -> SlotState.ACCEPTED)));

    assertThat(SlotWindow.rows(facts.levels(3, 2, 2, 24).state()))
        .containsExactly(SlotRow.of(NodeId.of(2), 21, 24, _ -> SlotState.DECIDED));
  }
}
