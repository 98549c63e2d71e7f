package io.lifeboat.console.ui.pages.cluster;

import static io.lifeboat.cluster.model.MessageKind.POLL;
import static io.lifeboat.cluster.model.MessageKind.VOTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.trainee.TraineeFilter;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The arcs of the election timers, and what the ring says about them. */
class ElectionSceneTest {
  private static final NodeId N2 = NodeId.of(2);

  private static List<TimerArc> arcs(Facts facts, long laterMs) {
    ConsoleState state = facts.state();
    return ElectionLayer.Scene.of(state.at(state.nowMicros() + laterMs * 1_000), true, false)
        .timers();
  }

  private static String summary(ConsoleState state) {
    Text text = ElectionLayer.Scene.of(state, true, true).summary();
    return text == null ? "" : Messages.of(Language.ENGLISH).format(text).replace('\u00a0', ' ');
  }

  /** n1 is killed, and the timer of n2 runs out. */
  private static Facts n2First() {
    return Facts.healthy(5).killed(1).pause(540).ranOut(2, 541);
  }

  private static ConsoleState n3Wins(Facts facts) {
    return facts.pause(99).ranOut(3, 700).ready(3, 9).state();
  }

  @Test
  void arcFillsUntilTimerRunsOut() {
    Facts facts = Facts.healthy(3).killed(1).add(new Fact.ElectionTimer(N2, 800, 600));

    assertThat(arcs(facts, 0)).containsExactly(new TimerArc(N2, 90, false, 600L));
    assertThat(arcs(facts, 400)).containsExactly(new TimerArc(N2, 270, false, 200L));
    assertThat(arcs(facts.pause(600).ranOut(2, 800), 50))
        .containsExactly(new TimerArc(N2, 360, true, 0L));
  }

  @Test
  void arcEndsWithResetLeaderProcessOrSilence() {
    assertThat(arcs(n2First().add(new Fact.ElectionTimer(N2, 0, 0)), 0)).isEmpty();
    assertThat(arcs(n2First().pause(5).heard(2, 3, 2), 0)).isEmpty();
    assertThat(arcs(n2First().ready(2, 2), 0)).isEmpty();
    assertThat(arcs(n2First().killed(2), 0)).isEmpty();
    assertThat(arcs(n2First().add(new Fact.NodeFrozen(N2)), 0)).isEmpty();
    assertThat(arcs(n2First(), 1_100)).isEmpty();
  }

  @Test
  void onlyRunWithoutReportedTimersHasEstimates() {
    assertThat(arcs(Facts.healthyEtcd(3).heard(2, 1, 1), 500))
        .containsExactly(new TimerArc(N2, 180, true, null));
    assertThat(arcs(Facts.starting(3).ranOut(1, 600).ready(1, 1).heard(2, 1, 1), 500)).isEmpty();
  }

  @Test
  void namesFirstTimerAndThenWhyItsNodeWon() {
    Facts facts = n2First().pause(20).ranOut(3, 560);
    assertThat(summary(facts.state())).isEqualTo("The timer of n2 ran out first, after 541 ms.");

    assertThat(summary(facts.ready(2, 2).state()))
        .isEqualTo(
            "n2 won because its timer ran out first, after 541 ms."
                + " Each follower waits a random 500 to 1,000 ms for its leader.");
    assertThat(summary(facts.pause(31_000).heard(3, 2, 2).state())).isEmpty();
  }

  @Test
  void saysNothingOfFirstElectionOrHandover() {
    assertThat(summary(Facts.starting(3).ranOut(1, 600).ready(1, 1).state())).isEmpty();
    assertThat(summary(n2First().ready(2, 2).ready(3, 3).state())).isEmpty();
  }

  @Test
  void timerOfIsolatedFollowerCountsOnlyOnceLeaderIsLost() {
    Facts facts = Facts.healthy(5).isolated(5, 5).ranOut(5, 510).pause(50);
    assertThat(summary(facts.state())).isEmpty();

    facts.heard(2, 1, 1).heard(3, 1, 1).killed(1).pause(600).ranOut(2, 601).ready(2, 2);
    assertThat(summary(facts.ranOut(5, 900).state())).startsWith("n2 won because");
  }

  @Test
  void minorityThatStillHearsOldLeaderDoesNotEndRace() {
    Facts facts = Facts.healthy(5).ranOut(3, 520).pause(50).heard(2, 1, 1).ready(3, 2);

    assertThat(summary(facts.state())).startsWith("n3 won because");
  }

  @Test
  void followerThatReportsWinnerEarlyDoesNotEndRace() {
    Facts facts = Facts.healthy(3).killed(1).pause(540).ranOut(2, 541).pause(20).heard(3, 2, 2);

    assertThat(summary(facts.ready(2, 2).state())).startsWith("n2 won because");
  }

  @Test
  void explainsWinnerOverLeaderThatOthersStillHeard() {
    Facts facts = Facts.healthy(3).pause(540).ranOut(2, 541).pause(20).heard(3, 1, 1);

    assertThat(summary(facts.pause(20).ready(2, 2).state())).startsWith("n2 won because");
  }

  @Test
  void timersDoNotExplainAnElectionAfterAnOutage() {
    Facts facts = n2First().ranOut(3, 700).pause(20_000).levels(2, 1, 1, 7);
    assertThat(summary(facts.state())).isEmpty();

    assertThat(summary(n3Wins(facts)))
        .isEqualTo("For 20 s, no node could win a majority. Then n3 asked for votes, and won.");
  }

  @Test
  void firstLosesBecauseItsLogIsBehind() {
    Facts facts = n2First().levels(2, 1, 1, 7).levels(3, 1, 1, 9);
    facts.asks(2, 3, POLL, 1).answers(2, 3, POLL, 1, false);

    assertThat(summary(n3Wins(facts)))
        .isEqualTo(
            "The timer of n2 ran out first, after 541 ms, but its log was behind."
                + " The timer of n3 ran out 104 ms later, and n3 won.");
  }

  @Test
  void paxosNeverBlamesLog() {
    Facts facts = Facts.starting(5, EngineKind.PAXOS).ready(1, 1).killed(1).ranOut(2, 550);
    facts.levels(2, 1, 1, 7).levels(3, 1, 1, 9).asks(2, 3, VOTE, 2).answers(2, 3, VOTE, 2, false);

    assertThat(summary(n3Wins(facts))).contains("but too few nodes agreed in time");
  }

  @Test
  void firstLosesBecauseItFailsOrHasRival() {
    assertThat(summary(n3Wins(n2First().killed(2)))).contains("failed before it could win");
    assertThat(summary(n2First().pause(2).ranOut(3, 544).ready(3, 2).state()))
        .contains("almost the same time. The timer of n3 ran out 3 ms later");
  }

  @Test
  void rivalThatOvertakesWinnerIsExplainedButLaterHandoverIsNot() {
    Supplier<Facts> n2Wins =
        () -> n2First().pause(70).ranOut(3, 611).ready(2, 2).heard(4, 2, 2).heard(5, 2, 2);

    assertThat(summary(n2Wins.get().pause(30).ready(3, 3).state()))
        .contains("almost the same time")
        .endsWith("n3 won.");
    assertThat(summary(n2Wins.get().pause(600).ready(3, 3).state())).isEmpty();
  }

  @Test
  void firstWinsLaterRoundAfterSplitVote() {
    Facts facts = Facts.healthy(3).killed(1).pause(540).ranOut(2, 541).ranOut(3, 542);
    facts.asks(2, 1, VOTE, 2).asks(2, 3, VOTE, 2).asks(3, 1, VOTE, 2).asks(3, 2, VOTE, 2);
    facts.silent(2, 1, VOTE, 2).answers(2, 3, VOTE, 2, false);
    facts.silent(3, 1, VOTE, 2).answers(3, 2, VOTE, 2, false);
    facts.pause(600).ranOut(2, 600).asks(2, 3, VOTE, 3).answers(2, 3, VOTE, 3, true);

    assertThat(summary(facts.ready(2, 3).state()))
        .endsWith("after 541 ms, but the vote was split. It won a later round.");

    facts.killed(2).pause(600).ranOut(3, 600).asks(3, 2, POLL, 3).silent(3, 2, POLL, 3);
    facts.pause(900).ranOut(3, 900).asks(3, 1, VOTE, 4).answers(3, 1, VOTE, 4, true);
    facts.add(new Fact.NodeStarted(N2, 3, 0));
    assertThat(summary(facts.ready(3, 4).state())).as("the next election").contains("too few");
  }

  @Test
  void traineeDoesNotLearnThatFirstWasCutOff() {
    Facts facts = n2First().isolated(2, 5).asks(2, 3, POLL, 1);
    assertThat(summary(n3Wins(facts))).contains("it was cut off from the majority");

    TraineeFilter filter = TraineeFilter.START;
    ConsoleReducer trainee = ConsoleReducer.ofTrainee();
    for (FactRecord record : facts.records()) {
      TraineeFilter.Step step = filter.next(record);
      filter = step.filter();
      trainee = step.seen() == null ? trainee : trainee.next(step.seen());
    }
    assertThat(summary(trainee.state())).contains("too few nodes agreed in time");
  }
}
