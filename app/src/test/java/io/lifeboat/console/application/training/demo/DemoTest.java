package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    assertThat(minutes).containsExactly(5, 3, 4, 4, 3, 2, 3, 3, 5);
    for (String name : BuiltInDemos.NAMES) {
      Demo demo = BuiltInDemos.load(name);
      long restMs = demo.parts().stream().mapToLong(Demo.Part::restMs).sum();
      assertThat(restMs / 60_000.0).as(name).isBetween(demo.minutes() - 0.6, demo.minutes() + 0.0);
      assertThat(demo.id()).isEqualTo(name);
    }
  }

  @Test
  void shippedDemosStartDifferently() {
    assertThat(BuiltInDemos.all())
        .extracting(demo -> demo.parts().getFirst().say())
        .doesNotHaveDuplicates();
  }

  @Test
  void partWaitsForClickerHoweverLong() {
    DemoRun run = new DemoRun(SampleDemo.failover(), 7);
    ConsoleState healthy = picture(Facts.healthy(5));
    after(run, healthy, 0);

    assertThat(after(run, healthy, 7_200)).isEmpty();
    assertThat(after(run, healthy, 7_200)).isEmpty();
    assertThat(run.number()).isEqualTo(1);
  }

  @Test
  void refusedWriteIsRepeatedUntilItSucceeds() {
    DemoRun run =
        new DemoRun(
            SampleDemo.parse(
                """
                {"title": "T", "parts": [{"say": "Hello.",
                  "do": [{"atMs": 0, "do": "client-write", "key": "price", "value": "100"}]}]}
                """),
            7);
    Command write = new ClientWrite("price", "100");
    Facts facts = Facts.healthy(5);
    assertThat(after(run, picture(facts), 0)).containsExactly(write);

    facts
        .requested("w1", write)
        .completed("w1", new Outcome.Fail(FailReason.SHED, Phrase.verbatim("busy")));
    assertThat(after(run, picture(facts), 0.1)).isEmpty();
    assertThat(after(run, picture(facts.pause(1_000).digest(1, 9, "aaaa")), 1))
        .containsExactly(write);

    facts.requested("w2", write).completed("w2", Outcome.Ok.PLAIN);
    assertThat(after(run, picture(facts.pause(1_000).digest(1, 10, "aaaa")), 1)).isEmpty();
    assertThat(run.isWaiting()).isFalse();
  }

  @Test
  void clickerDoesNotCancelPause() {
    DemoRun run = new DemoRun(SampleDemo.failover().withAuto(true), 7);
    ConsoleState healthy = picture(Facts.healthy(5));
    after(run, healthy, 0);
    run.setPaused(true);

    run.skipToNext();
    after(run, healthy, 0.1);

    assertThat(run.number()).isEqualTo(2);
    assertThat(run.isShowingEarlierPart()).isFalse();
    assertThat(run.isPaused()).isTrue();
  }

  @Test
  void timedFaultEndsBehindThePartThatTheSpeakerIsStillOn() {
    DemoRun run = new DemoRun(BuiltInIncidents.load("forty-three-seconds").demo(), 7);
    Facts facts = Facts.healthy(5);
    while (run.number() < 2) {
      run.skipToNext();
      after(run, picture(facts), 1).forEach(command -> carriedOut(facts, command));
    }
    for (int second = 0; second < 120; second++) {
      after(run, picture(facts), 1).forEach(command -> carriedOut(facts, command));
    }

    assertThat(run.number()).isEqualTo(2);
    assertThat(run.isShowingEarlierPart()).isTrue();
    assertThat(run.liveNumber()).as("the first part after the fault").isEqualTo(4);
  }

  @Test
  void goingBackOnePartRepeatsNoActions() {
    DemoRun run = new DemoRun(SampleDemo.failover(), 7);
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
    DemoRun run = new DemoRun(SampleDemo.failover().withAuto(true), 7);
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
  void earlyClickWaitsForTheEffectAndStepsKeepTheirTimes() {
    DemoRun run = new DemoRun(SampleDemo.failover(), 7);
    Facts facts = Facts.healthy(5).pause(300).ready(2, 2);
    after(run, picture(facts), 0);
    run.skipToNext();
    KillNode kill = new KillNode(NodeId.of(2), 0);
    assertThat(after(run, picture(facts), 0.1)).containsExactly(kill);

    run.skipToNext();
    after(run, picture(facts), 1);
    assertThat(run.number()).as("no node has taken over yet").isEqualTo(2);
    assertThat(run.isNextRequested()).isTrue();

    carriedOut(facts.killed(2), kill).pause(300).ready(3, 3);
    after(run, picture(facts), 0.1);
    assertThat(run.number()).as("its figure has only just appeared").isEqualTo(2);
    after(run, picture(facts), 1);
    assertThat(run.number()).isEqualTo(3);
    while (run.number() < 6) {
      run.skipToNext();
      assertThat(after(run, picture(facts), 0.1)).isEmpty();
    }
    assertThat(after(run, picture(facts), 1.5)).isEmpty();
    assertThat(after(run, picture(facts), 1)).containsExactly(new StartNode(NodeId.of(2)));
  }

  @Test
  void detectsLeaderChangeBetweenPolls() {
    DemoRun run = new DemoRun(SampleDemo.failover(), 7);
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
  void exampleInManualIsValid() throws IOException {
    String manual = Files.readString(Path.of("../docs/reference/demonstrations.md"));
    int start = manual.indexOf("```json") + "```json".length();

    Demo demo = SampleDemo.parse(manual.substring(start, manual.indexOf("```", start)));

    assertThat(demo.cluster().apply(1).size()).isEqualTo(3);
    assertThat(demo.parts()).extracting(Demo.Part::show).contains(StagePicture.REPLICAS);
  }

  @Test
  void refusesMisspeltPlaceholder() {
    assertThatThrownBy(() ->
            DemoParser.parse(
                "demo.json", "{\"title\": \"T\", \"parts\": [{\"say\": \"{leeder} leads\"}]}"))
        .hasMessageContaining("{leeder}");
  }

  @Test
  void reportsErrorWithLocation() {
    assertThatThrownBy(() ->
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
