package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class SurvivorPreviewTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final Messages MESSAGES = Messages.strict(Language.ENGLISH);

  private final Facts facts = Facts.healthy(3).levels(1, 1, 1, 120).levels(2, 1, 1, 90);

  @Test
  void announcesLossAfterTheLeaderForgotItsCommitIndex() {
    assertThat(preview(N2, new Fact.NodeLevels(N1, 1, null, 0, 0, 120)))
        .contains("30 committed entries are lost");
  }

  @Test
  void announcesWriteAcknowledgedAfterTheLastReport() {
    assertThat(preview(N1, new Fact.WritesCounted(50, 0L, 121L, null)))
        .contains("writes may be lost");
  }

  @Test
  void previewAndEventNameTheUndoneRestore() {
    BackupInfo backup = new BackupInfo("monday", 1, 1, 1, "2026-01-01T00:00:00Z");
    assertThat(preview(N2, new Fact.BackupRestored(backup, 100, null)))
        .contains("undoes the restore of monday");

    Fact done = new Fact.QuorumRecovered(N2, 90, List.of(N1), 0, "old", List.of("monday"));
    assertThat(facts.add(done).state().events())
        .anyMatch(event -> MESSAGES.format(event.title()).contains("restore of monday was undone"));
  }

  @Test
  void survivorThatClientsCannotReachTakesNoRestore() {
    assertThat(preview(N1, new Fact.LinkCut(NodeId.CLIENT, N1)))
        .contains("Clients cannot reach n1");
    assertThat(
            CommandCheck.check(new OperatorCommand.RestoreBackup("monday", null), facts.state())
                .isAllowed())
        .isFalse();
  }

  private String preview(NodeId survivor, Fact last) {
    return MESSAGES.format(SurvivorPreview.of(survivor, facts.add(last).state()));
  }
}
