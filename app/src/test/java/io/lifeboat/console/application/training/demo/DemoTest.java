package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.util.List;
import org.junit.jupiter.api.Test;

class DemoTest {
  private static final long SECOND = 1_000_000_000L;
  private static final NodeId N1 = NodeId.of(1);

  private int commands;

  private long now = SECOND;

  private List<Command> after(DemoRun run, ConsoleState state, double seconds) {
    now += (long) (seconds * SECOND);
    return run.next(state, now);
  }

  private static ConsoleState picture(Facts facts) {
    return facts.fold().state();
  }

  @Test
  void shippedDemosMatchDeclaredDuration() {
    List<Integer> minutes =
        BuiltInDemos.NAMES.stream().map(BuiltInDemos::load).map(Demo::minutes).toList();
    assertThat(minutes).containsExactly(3, 5, 5, 5);
    for (String name : BuiltInDemos.NAMES) {
      Demo demo = BuiltInDemos.load(name);
      long restMs = demo.parts().stream().mapToLong(Demo.Part::restMs).sum();
      assertThat(restMs / 60_000.0).as(name).isBetween(demo.minutes() * 0.9, demo.minutes() * 1.05);
      assertThat(demo.id()).isEqualTo(name);
    }
  }

  @Test
  void killsLeaderWithinFifteenSecondsAndReplaysKill() {
    for (String name : BuiltInDemos.NAMES) {
      List<Demo.Part> parts = BuiltInDemos.load(name).parts();
      int kill = 0;
      long beforeMs = 0;
      while (parts.get(kill).actions().isEmpty()) {
        beforeMs += parts.get(kill).restMs();
        kill++;
      }
      assertThat(beforeMs).as(name).isLessThan(15_000);
      assertThat(parts.get(kill).until()).isEqualTo(Demo.Condition.NEW_LEADER);
      assertThat(parts.subList(kill, kill + 5).stream().map(Demo.Part::again))
          .containsSequence(
              Demo.ReplayPoint.SILENCE, Demo.ReplayPoint.VOTES, Demo.ReplayPoint.AFTERMATH);
    }
  }

  @Test
  void goingBackOnePartRepeatsNoActions() {
    DemoRun run = new DemoRun(BuiltInDemos.load("a-leader-dies"), 7);
    ConsoleState healthy = picture(Facts.healthy(5));
    after(run, healthy, 0);
    after(run, healthy, 0.1);
    run.goBack();
    assertThat(run.number()).as("there is none before the first").isEqualTo(1);
    run.skipToNext();
    assertThat(after(run, healthy, 0.1)).containsExactly(new KillNode(N1, 0));
    run.goBack();
    assertThat(run.number()).isEqualTo(1);
    assertThat(run.isShowingEarlierPart()).isTrue();
    assertThat(after(run, healthy, 600)).as("it stands still meanwhile").isEmpty();
    assertThat(run.number()).isEqualTo(1);
    run.skipToNext();
    assertThat(run.number()).isEqualTo(2);
    assertThat(run.isShowingEarlierPart()).isFalse();
    assertThat(after(run, healthy, 0.1)).isEmpty();
    assertThat(run.number()).isEqualTo(2);
  }

  @Test
  void autoAdvancesWaitsForFactsAndReportsTimeouts() {
    DemoRun run = new DemoRun(BuiltInDemos.load("a-leader-dies"), 7);
    ConsoleState healthy = picture(Facts.healthy(5));
    assertThat(after(run, healthy, 0)).isEmpty();
    after(run, healthy, 0.1);
    assertThat(run.number()).isEqualTo(1);
    after(run, healthy, 1);
    run.setPaused(true);
    after(run, healthy, 600);
    assertThat(run.number()).as("held").isEqualTo(1);
    run.setPaused(false);
    after(run, healthy, run.part().restMs() / 1_000.0);
    assertThat(run.number()).isEqualTo(2);
    after(run, healthy, 0.1);
    assertThat(run.isWaiting()).as("nothing tells that it acted").isTrue();
    after(run, healthy, 30);
    assertThat(run.hasTimedOut()).isTrue();
  }

  @Test
  void skipsTransferToNodeThatAlreadyLeads() {
    DemoRun run = new DemoRun(BuiltInIncidents.load("dead-connection").demo(), 7);
    ConsoleState ledByN1 = picture(Facts.healthy(3));
    after(run, ledByN1, 0);

    assertThat(after(run, ledByN1, 0.1)).isEmpty();

    assertThat(run.number()).isEqualTo(1);
    assertThat(run.isWaiting()).isFalse();
  }

  /** The same picture, in which this command has been carried out. */
  private Facts carriedOut(Facts facts, Command command) {
    commands++;
    return facts.requested("c" + commands, command).completed("c" + commands, Outcome.Ok.PLAIN);
  }

  @Test
  void resolvesRolesAtPartStartAndRunsActionsInOrder() {
    DemoRun run = new DemoRun(BuiltInDemos.load("a-leader-dies"), 7);
    Facts facts = Facts.healthy(5).killed(1).pause(300).ready(2, 2);
    assertThat(after(run, picture(facts), 0)).containsExactly(new StartNode(N1));
    carriedOut(facts, new StartNode(N1)).add(new Fact.NodeStarted(N1, 1, 0));
    after(run, picture(facts), 0.1);
    assertThat(run.number()).isEqualTo(1);
    run.skipToNext();
    assertThat(after(run, picture(facts), 0.1)).containsExactly(new KillNode(NodeId.of(2), 0));
    for (int part = 3; part <= 7; part++) {
      run.skipToNext();
      assertThat(after(run, picture(facts), 0.1)).as("the kill is under way").isEmpty();
    }
    assertThat(run.number()).isEqualTo(7);
    run.skipToNext();
    after(run, picture(facts), 0.1);
    assertThat(run.number()).as("the start is not given yet").isEqualTo(7);

    facts.killed(2);
    carriedOut(facts, new KillNode(NodeId.of(2), 0)).pause(300).ready(3, 3);
    assertThat(after(run, picture(facts), 0.1)).containsExactly(new StartNode(NodeId.of(2)));
    after(run, picture(facts), 0.1);
    assertThat(run.number()).isEqualTo(8);
  }

  @Test
  void rearmsFaultsOnlyAfterBlockIsConfirmed() {
    DemoRun run = new DemoRun(BuiltInDemos.load("a-leader-dies"), 7);
    Facts facts = Facts.healthy(5).killed(1).pause(300).ready(2, 2);
    facts.add(
        new Fact.FaultChanged("f1", FaultKind.KILL, List.of(N1), FaultPhase.RUNNING, null, null));
    HealAll heals = new HealAll("demonstration");
    assertThat(after(run, picture(facts), 0)).containsExactly(heals);
    assertThat(after(run, picture(facts), 0.1)).isEmpty();
    facts.add(new Fact.FaultsBlocked("demonstration"));
    assertThat(after(run, picture(facts), 0.1)).as("it still heals").isEmpty();
    carriedOut(facts, heals).add(new Fact.NodeStarted(N1, 1, 0));
    assertThat(after(run, picture(facts), 0.1)).containsExactly(new RearmFaults());
    assertThat(run.number()).as("not while they are blocked").isZero();
    facts.add(new Fact.FaultsRearmed());
    carriedOut(facts, new RearmFaults());
    after(run, picture(facts), 0.1);
    assertThat(run.number()).isEqualTo(1);
  }

  @Test
  void detectsLeaderChangeBetweenPolls() {
    DemoRun run = new DemoRun(BuiltInDemos.load("a-leader-dies"), 7);
    Facts facts = Facts.healthy(5);
    after(run, picture(facts), 0);
    while (run.number() < 2) {
      run.skipToNext();
      after(run, picture(facts), 0.1);
    }
    facts.killed(1);
    carriedOut(facts, new KillNode(N1, 0)).ready(2, 2);
    after(run, picture(facts), 0.1);
    assertThat(run.isWaiting()).isFalse();
    assertThat(run.hasTimedOut()).isFalse();
  }

  @Test
  void restoresUserSettingsOnFinishOrExit() {
    Demo demo = BuiltInDemos.load("doing-less-on-purpose");
    DemoRun run = new DemoRun(demo, 7);
    Facts facts = Facts.healthy(5);
    ConsoleState before = picture(facts);
    after(run, before, 0);
    SetWorkload set = null;
    while (run.number() < 8) {
      run.skipToNext();
      for (Command command : after(run, picture(facts), 0.1)) {
        if (command instanceof SetWorkload load) {
          set = load;
          facts.add(new Fact.WorkloadChanged(load.settings()));
        }
        carriedOut(facts, command);
      }
    }
    assertThat(set).isNotNull();
    assertThat(run.undoCommands(picture(facts))).contains(new SetWorkload(before.workload()));
    assertThat(run.isOver()).isTrue();
    assertThat(run.undoCommands(picture(facts))).as("once").isEmpty();
  }

  @Test
  void reportsErrorWithLocation() {
    assertThatThrownBy(
            () ->
                DemoParser.parse(
                    "demo.json",
                    """
                    {"id": "x", "title": {"en": "X", "zh": "X"}, "minutes": 1,
                     "parts": [{"say": {"en": "a", "zh": "b"}, "until": "someday"}]}
                    """))
        .isInstanceOf(BadScenarioException.class)
        .hasMessageStartingWith("demo.json:2:")
        .hasMessageContaining("leader-ready");
  }
}
