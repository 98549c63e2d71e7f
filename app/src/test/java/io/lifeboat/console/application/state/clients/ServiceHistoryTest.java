package io.lifeboat.console.application.state.clients;

import static io.lifeboat.console.application.state.clients.ClientSamples.SERVED;
import static io.lifeboat.console.application.state.clients.ClientSamples.TROUBLED;
import static io.lifeboat.console.application.state.clients.ClientSamples.load;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceHistoryTest {
  private static final long SPAN = 300_000_000;
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static List<String> labels(ConsoleState state) {
    return ServiceHistory.recent(state, SPAN).marks().stream()
        .map(mark -> ENGLISH.format(mark.label()))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 701})
  void debriefAgreesWithAccountOfItsTime(int seconds) {
    DrillRun run = DrillRun.begun().tell(ClientSamples.second(0, SERVED));
    load(run, seconds, TROUBLED).end(LogbookCommand.DrillEnd.GIVEN_UP);
    DrillReducer reducer = load(run, 3, SERVED).fold();

    Debrief debrief = Debrief.of(reducer, Objects.requireNonNull(reducer.progress()));

    assertThat(debrief.clients().total().counts().due()).isEqualTo(100L * seconds);
    assertThat(debrief.clients().total().counts().notSent()).isEqualTo(40L * seconds);
    assertThat(debrief.clients().bars()).hasSizeLessThanOrEqualTo(300);
    assertThat(ENGLISH.format(debrief.account().getFirst())).startsWith("25 % of the requests");
  }

  @Test
  void trafficCountsRequestsThatWereNotSent() {
    TrafficSummary traffic =
        TrafficSummary.of(load(DrillRun.begun(), 1, TROUBLED).fold().actualState()).orElseThrow();

    assertThat(traffic.total()).isEqualTo(new RequestRates(100, 20, 5, 10, 25, 40));
    assertThat(traffic.of(RequestPriority.CRITICAL).ended()).isEqualTo(100);
    assertThat(traffic.p99Ms().get(RequestPriority.CRITICAL)).isEqualTo(9);
  }

  @Test
  void answersFromLongQueueCountAsServedAndSlow() {
    Facts facts = Facts.healthy(3);
    for (long second = 0; second < 10; second++) {
      facts
          .pause(1_000)
          .add(
              ClientSamples.second(
                  second * 1_000_000 + 500_000, new RequestCounts(100, 0, 0, 0, 0, 0, 0)));
      if (second == 3) {
        assertThat(ServiceFigures.of(facts.state()).servedPercent()).isZero();
      } else if (second > 3) {
        facts.add(
            ClientSamples.second(
                (second - 4) * 1_000_000 + 500_000,
                new RequestCounts(0, 40, 0, 0, 0, 60, 0),
                4_100));
      }
    }
    assertThat(ServiceFigures.of(facts.state())).isEqualTo(new ServiceFigures(40, 4_100, 360));
  }

  @Test
  void servedShareIsNotKnownAtStartOfOutage() {
    Facts facts = Facts.healthy(3);
    for (long second = 0; second < 5; second++) {
      facts
          .pause(1_000)
          .add(
              ClientSamples.second(
                  second * 1_000_000 + 500_000, new RequestCounts(100, 100, 0, 0, 0, 0, 0)));
    }
    assertThat(ServiceFigures.of(facts.state()).servedPercent()).isEqualTo(100);

    facts.killed(1).killed(2);

    assertThat(ServiceFigures.of(facts.state()).servedPercent()).isNaN();
  }

  @Test
  void lateAnswersDoNotCountAsServedDuringOutage() {
    Facts facts = Facts.healthy(3);
    for (long second = 0; second < 5; second++) {
      facts
          .pause(1_000)
          .add(
              ClientSamples.second(
                  second * 1_000_000 + 500_000, new RequestCounts(100, 0, 0, 0, 0, 0, 0)));
    }
    facts.add(ClientSamples.second(500_000, new RequestCounts(0, 100, 0, 0, 0, 0, 0), 4_100));
    assertThat(ServiceFigures.of(facts.state()).servedPercent()).isEqualTo(100);

    facts.killed(1).killed(2);

    assertThat(ServiceFigures.of(facts.state()).servedPercent()).isZero();
  }

  @Test
  void alarmBeforeDrillIsNoPage() {
    Facts facts = Facts.healthy(3).killed(1).killed(2).pause(5_000).levels(3, 1, 1, 6).pause(1_000);
    facts.requested("c1", new LogbookCommand.BeginDrill("a-drill", 1, "{}", null));
    ConsoleReducer trainee = ConsoleReducer.ofTrainee();
    for (FactRecord record : facts.records()) {
      trainee = trainee.next(record);
    }

    assertThat(trainee.state().alarms().history()).isNotEmpty();
    assertThat(labels(trainee.state())).doesNotContain("You were paged");
  }

  @Test
  void traineeSeesOnlyOwnCommandsAndAlarm() {
    DrillReducer reducer =
        load(DrillRun.begun(), 3, SERVED)
            .tell(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO))
            .tell(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON))
            .leaderDies()
            .calm(3)
            .acknowledgeAll()
            .trainee(new OperatorCommand.CompareReplicas())
            .starts(1)
            .fold();

    assertThat(labels(reducer.actualState())).containsExactly("Start n1", "Kill n1", "Alarm");
    assertThat(labels(reducer.traineeState())).containsExactly("Start n1", "You were paged");
  }

  @Test
  void calmChartChangesOnceASecond() {
    Facts facts = Facts.healthy(3);
    Set<ServiceHistory> drawn = new HashSet<>();
    for (int i = 0; i < 40; i++) {
      drawn.add(
          ServiceHistory.recent(facts.pause(249).add(Degradations.figures(10, 0)).state(), SPAN));
    }
    assertThat(drawn).hasSizeBetween(10, 11);
  }

  @Test
  void olderFactsHaveBarsAndSleepIsAGap() {
    Facts facts = Facts.healthy(3).pause(1_000).add(Degradations.figures(25, 3));
    facts.add(new Fact.MachinePaused(60_000)).pause(60_000).levels(1, 1, 1, 5);

    assertThat(ServiceHistory.recent(facts.state(), SPAN).bars())
        .extracting(ServiceBar::counts)
        .containsExactly(new RequestCounts(28, 25, 0, 3, 0, 0, 0));
  }

  @Test
  void stepOnSeveralNodesHasOneMark() {
    ConsoleState state =
        Facts.healthy(3)
            .requested("c1", new NemesisCommand.KillNode(NodeId.of(1), 0))
            .requested("c2", new NemesisCommand.KillNode(NodeId.of(2), 0))
            .pause(1_000)
            .requested("c3", new NemesisCommand.KillNode(NodeId.of(3), 0))
            .state();

    assertThat(ServiceMark.between(state, 0, state.nowMicros()))
        .extracting(mark -> Messages.of(Language.ENGLISH).format(mark.label()))
        .containsExactly("Kill n3", "Kill n1 and n2");
  }

  @Test
  void lateAnswersAreALayerAndFollowServedShareInDebrief() {
    DrillRun run = load(DrillRun.begun(), 3, SERVED);
    long due = run.records().getLast().atMicros() + 500_000;
    run.pause(999).tell(ClientSamples.second(due, SERVED, 600));
    DrillReducer reducer = run.end(LogbookCommand.DrillEnd.GIVEN_UP).fold();

    Debrief debrief = Debrief.of(reducer, Objects.requireNonNull(reducer.progress()));

    assertThat(debrief.clients().bars().getFirst().layers()).containsExactly(ServiceLayer.SERVED);
    assertThat(debrief.clients().bars().getLast().layers()).containsExactly(ServiceLayer.LATE);
    assertThat(debrief.account())
        .map(ENGLISH::format)
        .startsWith(
            "100 % of the requests were served: 400 of 400.",
            "Of these, 100 were served late, after more than 250 ms.");
  }

  @Test
  void retriesRaiseLoadAndScale() {
    Facts facts = Facts.healthy(3);
    for (int i = 0; i < 5; i++) {
      long due = facts.state().nowMicros() + 500_000;
      facts.pause(999).add(ClientSamples.second(due, SERVED, 9, 250));
    }

    ServiceHistory history = ServiceHistory.recent(facts.state(), SPAN);

    assertThat(history.peak()).isBetween(345.0, 355.0);
    assertThat(history.scale()).isEqualTo(400);
  }

  @Test
  void olderFactsDoNotClaimThatAnswersCameInTime() {
    Facts facts = Facts.healthy(3).pause(1_000).add(Degradations.figures(25, 0));

    ServiceHistory history =
        ServiceHistory.recent(facts.pause(2_000).levels(1, 1, 1, 5).state(), SPAN);

    assertThat(history.total().layers())
        .map(layer -> ENGLISH.format(layer.label(history.hasLatencies())))
        .containsExactly("served (latency not recorded)");
  }
}
