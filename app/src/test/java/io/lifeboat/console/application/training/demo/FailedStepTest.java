package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step that fails on the stage says why, and the clicker goes on. */
class FailedStepTest {
  private static final long SECOND = 1_000_000_000;

  private final Facts facts = Facts.healthy(3);

  private static DemoRun runOf(String step) {
    return new DemoRun(
        SampleDemo.parse(
            """
            {"title": "T", "nodes": 3,
             "parts": [{"say": "A", "do": [%s], "until": "service-down"}, {"say": "B"}]}
            """
                .formatted(step)),
        7);
  }

  private static String problemOf(DemoRun run) {
    return run.problem() == null ? "" : Messages.strict(Language.ENGLISH).format(run.problem());
  }

  @Test
  void stepThatIsNotOfferedSaysWhyUntilTheNextPart() {
    DemoRun run = runOf("{\"do\": \"fill-disk\", \"target\": \"n1\"}");

    assertThat(run.next(facts.state(), 0)).isEmpty();
    assertThat(problemOf(run)).contains("n1’s disk” failed", "a separate process for each node");

    run.skipToNext();
    run.next(facts.state(), SECOND);
    assertThat(run.number()).isEqualTo(2);
    assertThat(run.problem()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"ok, ' · “compare the replicas’ states” failed: busy'", "fail, ''"})
  void refusalOfTheClusterIsShownUnlessExpected(String expect, String shown) {
    DemoRun run = runOf("{\"do\": \"compare\", \"expect\": \"" + expect + "\"}");
    Command command = run.next(facts.state(), 0).getFirst();

    facts
        .requested("c1", command)
        .completed("c1", new Outcome.Fail(FailReason.WRONG_STATE, Phrase.verbatim("busy")));
    run.next(facts.state(), SECOND);

    assertThat(problemOf(run)).isEqualTo(shown);
  }

  @Test
  void stepThatWaitsForALeaderSaysSoUntilThereIsOne() {
    DemoRun run = runOf("{\"atMs\": 1000, \"do\": \"kill\", \"target\": \"leader\"}");
    run.next(facts.state(), 0);

    run.next(facts.killed(1).state(), 5 * SECOND);
    assertThat(problemOf(run)).contains("“kill the leader” is waiting: there is no leader");

    assertThat(run.next(facts.elected(2, 2).ready(2, 2).state(), 6 * SECOND)).hasSize(1);
    assertThat(run.problem()).isNull();
  }

  @Test
  void secondClickGoesOnWithoutAnEventThatDoesNotCome() {
    DemoRun run = runOf("{\"do\": \"rearm\"}");
    run.next(facts.state(), 0);
    run.next(facts.state(), 11 * SECOND);
    assertThat(run.problem()).isNull();

    run.skipToNext();
    run.next(facts.state(), 12 * SECOND);
    assertThat(problemOf(run))
        .contains("event has not happened yet")
        .doesNotContain("service-down");

    run.skipToNext();
    run.next(facts.state(), 13 * SECOND);
    assertThat(run.number()).isEqualTo(2);
  }

  @Test
  void isolatedNodeIsFoundByItsRole() {
    DemoRun run = runOf("{\"atMs\": 1000, \"do\": \"rejoin\", \"target\": \"isolated\"}");
    run.next(facts.state(), 0);
    NodeId node = NodeId.of(3);
    facts
        .isolated(3, 3)
        .add(
            new Fact.FaultChanged(
                "f1", FaultKind.ISOLATE, List.of(node), FaultPhase.RUNNING, null, Phrase.EMPTY));

    assertThat(run.next(facts.state(), 2 * SECOND))
        .containsExactly(new NemesisCommand.RejoinNode(node));
  }
}
