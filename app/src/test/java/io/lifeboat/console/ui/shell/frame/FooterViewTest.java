package io.lifeboat.console.ui.shell.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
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
