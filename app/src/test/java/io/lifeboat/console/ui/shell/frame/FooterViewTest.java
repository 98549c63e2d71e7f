package io.lifeboat.console.ui.shell.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import org.junit.jupiter.api.Test;

class FooterViewTest {
  @Test
  void namesRevertedFaultAfterItHasEnded() {
    Facts facts =
        Facts.healthy(3)
            .fault("f14", FaultKind.SLOW_DISK, 2, FaultPhase.RUNNING, null)
            .requested("c1", new NemesisCommand.RevertFault("f14"))
            .fault("f14", FaultKind.SLOW_DISK, 2, FaultPhase.COMPLETED, null)
            .completed("c1", Outcome.Ok.PLAIN);
    assertThat(Messages.strict(Language.ENGLISH).format(FooterView.lastCommand(facts.state())))
        .isEqualTo("Revert the fault “slow disk on n2”: done");
  }

  @Test
  void failedRestartOfHungNodeSaysWhatHelps() {
    NodeId node = NodeId.of(2);
    Facts facts =
        Facts.healthy(3)
            .requested("c1", new OperatorCommand.RestartNode(node, 0))
            .completed(
                "c1",
                new Outcome.Fail(FailReason.WRONG_STATE, Explanation.DOES_NOT_ANSWER.of(node)));
    assertThat(Messages.strict(Language.ENGLISH).format(FooterView.lastCommand(facts.state())))
        .endsWith("n2 is not responding, so it cannot stop gracefully: kill it and start it again");
  }

  @Test
  void unlockingDoesNotReplaceHealAll() {
    Facts facts =
        Facts.healthy(3)
            .requested("c1", new NemesisCommand.HealAll(""))
            .completed("c1", Outcome.Ok.PLAIN)
            .requested("c2", new NemesisCommand.RearmFaults())
            .completed("c2", Outcome.Ok.PLAIN);

    assertThat(Messages.strict(Language.ENGLISH).format(FooterView.lastCommand(facts.state())))
        .isEqualTo("Heal all: done");
  }
}
