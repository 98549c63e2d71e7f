package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestOutcomesTest {
  private static final Command WRITE = new OperatorCommand.ClientWrite("a", "1");
  private static final Outcome BREAKER =
      new Outcome.Fail(FailReason.SHED, Explanation.BREAKER_OPEN.of());
  private static final Phrase NO_QUORUM = Explanation.CLIENT_WITHOUT_QUORUM.of(1, 3, 2);

  private static Facts clientWithMinority() {
    Facts facts = Facts.healthy(3);
    for (NodeId node : List.of(NodeId.of(1), NodeId.of(2))) {
      facts.cut(node, NodeId.of(3)).cut(node, NodeId.CLIENT);
    }
    return facts;
  }

  @Test
  void refusalNamesTheQuorumAndKeepsThatReasonAfterwards() {
    ConsoleState state =
        clientWithMinority()
            .requested("c1", WRITE)
            .completed("c1", BREAKER)
            .healed(NodeId.CLIENT, NodeId.of(1))
            .state();
    Outcome expected = new Outcome.Fail(FailReason.SHED, NO_QUORUM);
    assertThat(state.commands().getLast().outcome()).isEqualTo(expected);
    assertThat(state.detection().replicas().request())
        .extracting(ReplicasState.HandRequest::outcome)
        .isEqualTo(expected);
  }

  @Test
  void notKnownStaysNotKnown() {
    assertThat(
            RequestOutcomes.explain(
                WRITE, new Outcome.Info(Explanation.NO_ANSWER.of()), clientWithMinority().state()))
        .isEqualTo(new Outcome.Info(NO_QUORUM));
  }

  @Test
  void otherReasonsStay() {
    Outcome tooLarge = new Outcome.Fail(FailReason.BAD_ARGUMENT, Explanation.WRITE_TOO_LARGE.of());
    assertThat(RequestOutcomes.explain(WRITE, tooLarge, clientWithMinority().state()))
        .isEqualTo(tooLarge);
    assertThat(RequestOutcomes.explain(WRITE, BREAKER, Facts.healthy(3).state()))
        .isEqualTo(BREAKER);
  }

  @Test
  void traineeLearnsNothingAboutTheLinks() {
    assertThat(
            RequestOutcomes.explain(
                WRITE, BREAKER, clientWithMinority().state().topology(), FaultsState.OF_TRAINEE))
        .isEqualTo(BREAKER);
  }

  @Test
  void policyThatRefusesWithoutQuorumIsSymptomToo() {
    ConsoleState state = clientWithMinority().state();
    Phrase shed = Explanation.REQUESTS_REFUSED_BECAUSE.of(Explanation.BECAUSE_OF_POLICY.of());
    assertThat(RequestOutcomes.explain(shed, state.topology(), state.ledger()))
        .isEqualTo(NO_QUORUM);
  }

  @Test
  void headlineKeepsSayingThatClientsAreCutOff() {
    ConsoleState later =
        clientWithMinority().pause(60_000).completed("c1", Outcome.Ok.PLAIN).state();
    assertThat(Messages.of(Language.ENGLISH).format(Headline.of(later).sentence()))
        .containsOnlyOnce("its link to the clients is cut");
  }
}
