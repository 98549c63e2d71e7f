package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TalkFlowTest {
  private static final long SECOND = 1_000_000_000;
  private static final Demo DEMO =
      SampleDemo.parse(
          """
          {"title": "T", "parts": [
            {"say": "A", "chapter": "One", "do": [{"do": "client-write", "key": "a", "value": "1"}]},
            {"say": "B", "chapter": "Two", "setup": [{"do": "compare"}]},
            {"say": "C", "chapter": "Three"},
            {"say": "D"}]}
          """);

  private final Facts facts = Facts.healthy(5);
  private final List<Demo> reopened = new ArrayList<>();
  private final List<Command> given = new ArrayList<>();
  private long now;

  private Talk talk(Demo demo) {
    return new Talk(demo, 7, new RecentFacts(), reopened::add);
  }

  /** Lets seconds pass on a cluster that carries out every command. */
  private void pass(Talk talk, int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      for (Command command : talk.advance(facts.state(), now)) {
        given.add(command);
        facts
            .requested("c" + given.size(), command)
            .completed("c" + given.size(), Outcome.Ok.PLAIN);
      }
    }
  }

  @Test
  void excerptSetsUpItsChapterPlaysByItselfAndStaysAtItsEnd() {
    Talk talk = talk(DEMO.excerpt(DEMO.title(), 2, 3));

    pass(talk, 3);
    assertThat(talk.phase()).isEqualTo(Talk.Phase.SCRIPT);
    assertThat(talk.run().part().say().english()).isEqualTo("B");
    assertThat(given).map(each -> CommandType.of(each)).containsExactly(CommandKind.COMPARE);

    pass(talk, 600);
    assertThat(talk.phase()).isEqualTo(Talk.Phase.CLOSING);
    assertThat(talk.run().part().say().english()).isEqualTo("C");
    assertThat(reopened).isEmpty();
  }

  @Test
  void nothingHappensBehindTheTitleCard() {
    Talk talk = talk(DEMO);

    pass(talk, 600);
    assertThat(given).isEmpty();
    assertThat(talk.elapsed()).isZero();

    talk.next();
    pass(talk, 3);
    assertThat(talk.phase()).isEqualTo(Talk.Phase.SCRIPT);
    assertThat(given).hasSize(1);
    assertThat(talk.elapsed()).hasSeconds(3);
  }

  @Test
  void laterPartIsPreparedFromTheLastChapterWithASetup() {
    Talk talk = talk(DEMO.from(4));

    pass(talk, 2);
    assertThat(talk.phase()).isEqualTo(Talk.Phase.PREPARING);
    assertThat(talk.number()).isEqualTo(4);
    assertThat(talk.improvise()).isFalse();

    pass(talk, 60);
    assertThat(talk.phase()).isEqualTo(Talk.Phase.SCRIPT);
    assertThat(talk.number()).isEqualTo(4);
    assertThat(given).containsExactly(new OperatorCommand.CompareReplicas());
  }

  @Test
  void partThatThisClusterHasNotSeenNeedsANewOne() {
    Talk talk = talk(DEMO.from(3));
    pass(talk, 9);

    talk.previous();
    assertThat(talk.number()).isEqualTo(2);
    assertThat(reopened).isEmpty();

    talk.previous();
    assertThat(reopened).extracting(demo -> demo.start().part()).containsExactly(1);
  }

  @Test
  void clockAndFiguresGoOnWithTheNextCluster() {
    Talk first = talk(DEMO.from(3));
    facts.add(new Fact.WritesCounted(10, 0L, null, null));
    pass(first, 9);
    first.onSpeakerCommand(new NemesisCommand.Overload(2, 0));
    first.next();
    first.next();

    assertThat(reopened).hasSize(1);
    Talk second = talk(reopened.getFirst());
    pass(second, 9);
    assertThat(second.number()).isEqualTo(3);
    assertThat(first.hasJustChangedCluster()).isFalse();
    assertThat(second.hasJustChangedCluster()).isTrue();
    assertThat(first.earlierFigures()).isEmpty();
    assertThat(second.earlierFigures()).map(TalkFigures::written).contains(10L);
    assertThat(second.elapsed()).hasSeconds(16);
    assertThat(second.figures().clusters()).isEqualTo(2);
    assertThat(second.figures().written()).isEqualTo(20);
  }

  @Test
  void firstPartReportsNewClusterAfterJumpToTitle() {
    Talk first = talk(DEMO.from(3));
    pass(first, 9);
    first.jumpTo(0);

    Talk second = talk(reopened.getFirst());
    second.next();
    pass(second, 3);

    assertThat(second.number()).isEqualTo(1);
    assertThat(second.hasJustChangedCluster()).isTrue();
  }

  @Test
  void lossesThatAreNotKnownStaySoUntilTheClosingCard() {
    Talk first = talkWithoutMajority();

    first.next();
    facts.add(new Fact.NodeStarted(NodeId.of(2), 1, 0)).ready(4, 2);
    Talk second = talk(reopened.getFirst());
    pass(second, 9);
    second.conclude();
    pass(second, 9);

    assertThat(second.earlierFigures()).map(TalkFigures::isChecked).contains(false);
    assertThat(second.presenter().figures().isChecked()).isTrue();
    assertThat(second.figures().isChecked()).isFalse();
  }

  @Test
  void closingCardKnowsLossesOnlyOnceItsClusterHasALeader() {
    Talk talk = talkWithoutMajority();

    talk.conclude();
    pass(talk, 60);
    assertThat(talk.figures().isChecked()).isFalse();

    facts.add(new Fact.NodeStarted(NodeId.of(2), 1, 0)).ready(4, 2);
    pass(talk, 1);
    assertThat(talk.figures().isChecked()).isTrue();
  }

  private Talk talkWithoutMajority() {
    Talk talk = talk(DEMO.from(3));
    facts.add(new Fact.WritesCounted(10, 0L, null, null));
    pass(talk, 9);
    talk.onSpeakerCommand(new NemesisCommand.KillNode(NodeId.of(1), 0));
    facts.killed(1).killed(2).killed(3);
    pass(talk, 1);
    return talk;
  }

  @Test
  void lossIsKeptAlthoughAnotherClusterIsUnchecked() {
    TalkFigures both =
        new TalkFigures(1, Map.of(), 10, 0, false).plus(new TalkFigures(1, Map.of(), 10, 3, true));

    assertThat(both.lost()).isEqualTo(3);
    assertThat(both.isChecked()).isFalse();
  }

  @Test
  void questionDoesNotChangeFigureAndSkippedPartHasNone() {
    Demo demo =
        SampleDemo.parse(
            """
            {"title": "T", "parts": [
              {"say": "A", "chapter": "One", "figure": "term", "lesson": "Skipped."},
              {"say": "B", "chapter": "Two", "figure": "nodes"},
              {"say": "C", "figure": "nodes", "lesson": "Seen."}]}
            """);
    Talk first = talk(demo.from(2));
    pass(first, 9);
    first.next();
    pass(first, 1);
    facts.killed(5);
    pass(first, 1);
    first.onSpeakerCommand(new NemesisCommand.Overload(2, 0));
    facts.add(new Fact.NodeStarted(NodeId.of(5), 1, 0));
    pass(first, 2);
    first.next();
    Talk second = talk(reopened.getFirst());
    pass(second, 9);
    assertThat(second.presenter().figure().orElseThrow().value()).hasValue(5);

    assertThat(TalkLesson.allOf(demo, second.figures()))
        .singleElement()
        .satisfies(lesson -> {
          assertThat(lesson.rule().english()).isEqualTo("Seen.");
          assertThat(lesson.before().value()).hasValue(5);
          assertThat(lesson.figure().value()).hasValue(4);
        });
  }

  @Test
  void earlyClickKeepsFigureAndCardLeadsBackToSameCluster() {
    Demo demo =
        SampleDemo.parse(
            """
            {"title": "T", "parts": [
              {"say": "A", "until": "new-leader", "figure": "term", "lesson": "Seen."}]}
            """);
    Talk talk = talk(demo.from(1));
    facts.add(new Fact.WritesCounted(10, 0L, null, null));
    pass(talk, 3);
    talk.next();
    facts.killed(1).ready(2, 2);
    pass(talk, 3);

    assertThat(talk.phase()).isEqualTo(Talk.Phase.CLOSING);
    assertThat(TalkLesson.allOf(demo, talk.figures()).getFirst().figure().value()).hasValue(2);

    talk.previous();
    pass(talk, 9);
    assertThat(talk.phase()).isEqualTo(Talk.Phase.SCRIPT);
    assertThat(reopened).isEmpty();
  }

  @Test
  void damageOfQuestionIsNotRepairedAutomatically() {
    Talk talk = talk(DEMO.from(3));
    facts.add(new Fact.SwitchChanged(SwitchName.AUTO_REPAIR, true));
    pass(talk, 9);

    assertThat(talk.onSpeakerCommand(new NemesisCommand.KillNode(NodeId.of(2), 0))).isEmpty();
    assertThat(talk.onSpeakerCommand(NemesisCommand.ChangeState.ofPrice(NodeId.of(3), false)))
        .containsExactly(new SetSwitch(SwitchName.AUTO_REPAIR, false));
  }

  @Test
  void fifthLessonIsRefused() {
    String parts = String.join(",", Collections.nCopies(5, "{\"say\": \"A\", \"lesson\": \"B\"}"));

    assertThatThrownBy(
            () -> DemoParser.parse("t.json", "{\"title\": \"T\", \"parts\": [" + parts + "]}"))
        .hasMessageContaining("room for 4 lessons");
  }

  @Test
  void boothReturnsToItsScriptWhenTheVisitorHasGone() {
    Talk talk = talk(DEMO.withAuto(true));
    pass(talk, 10);
    talk.onSpeakerCommand(new NemesisCommand.Overload(2, 0));

    pass(talk, 29);
    assertThat(reopened).isEmpty();
    pass(talk, 3);
    assertThat(reopened).extracting(Demo::isAuto).containsExactly(true);
  }

  @Test
  void shippedPartsHaveNotesInBothLanguages() {
    for (Demo demo : BuiltInDemos.all()) {
      assertThat(demo.chapters()).containsKey(1);
      assertThat(demo.parts())
          .allSatisfy(
              part -> assertThat(part.notes().chinese()).isNotEqualTo(part.notes().english()));
    }
  }
}
