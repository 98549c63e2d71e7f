package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

class QuorumRecoveryWindowTest extends GuiTest {

  private static final NodeId N1 = NodeId.of(1);
  private static final List<NodeId> OTHERS = List.of(NodeId.of(2), NodeId.of(3));

  @Test
  void restoreNamesItsBackupAndAsksFirst() throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(3, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    cluster.tell(
        new Fact.BackupWritten(new BackupInfo("b1", 600, 2, 90, "2026-07-01T10:00:00Z"), 31));
    click("show-data");

    click("show-backups");
    click("restore-b1");
    await("the question", () -> textOf("restore-question").contains("the backup b1"));
    assertThat(cluster.asked()).isEmpty();
    cluster.tell(
        new Fact.BackupWritten(new BackupInfo("b2", 700, 2, 90, "2026-07-01T10:01:00Z"), 31));
    awaitFrames();
    click("restore-confirm");

    await(
        "the command",
        () -> cluster.asked().contains(new OperatorCommand.RestoreBackup("b1", true)));
  }

  @Test
  void recoveryIsOfferedWithoutQuorumAndSubmittedOnlyAfterConfirmation() throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(3, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    click("show-data");
    click("show-files");
    awaitFrames();
    assertThat(onFx(() -> isThere("recover-quorum-n1"))).isFalse();
    OTHERS.forEach(node -> cluster.submit(new KillNode(node, 0)));

    click("recover-quorum-n1");
    await("the question", () -> isThere("recover-question"));
    assertThat(textOf("recover-question")).contains("retires n2 and n3");
    assertThat(onFx(() -> find("recover-cancel").isFocused())).isTrue();
    press(KeyCode.ESCAPE);
    await("no question", () -> !isThere("recover-question"));
    assertThat(cluster.asked()).doesNotContain(new RecoverQuorum(N1));

    click("recover-quorum-n1");
    click("recover-confirm");
    await("the command", () -> cluster.asked().contains(new RecoverQuorum(N1)));
    cluster.tell(new Fact.QuorumRecovered(N1, 40, OTHERS, 0, "before-recovery-1", null));
    await("one member", () -> state().members().all().size() == 1);
    await("no second offer", () -> !isThere("recover-quorum-n1"));
  }
}
