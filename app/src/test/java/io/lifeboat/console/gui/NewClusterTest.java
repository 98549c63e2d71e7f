package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.bootstrap.VisitedConsole;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/** The whole console on real clusters. */
class NewClusterTest extends GuiTest {
  @Test
  void etcdPageCopiesEndpointsAndStartsMemberWithFlags() throws Exception {
    assumeTrue(
        NewClusterSettings.unavailableReason(EngineKind.ETCD).isEmpty(), "etcd is not installed");
    FxToolkit.registerPrimaryStage();
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    VisitedConsole console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(3), folder);
    try {
      adopt(console.stage());
      size(1440, 900);
      await("Raft", () -> textOf("run-facts").startsWith("Raft"));
      click("new-cluster-open");
      click("new-cluster-etcd");
      click("new-cluster-start");
      await("etcd", () -> textOf("run-facts").startsWith("etcd"));
      click("show-hosts");
      await(
          "the id of n1",
          () -> isThere("column-id-of-n1") && textOf("column-id-of-n1").matches("\\p{XDigit}{8,}"));

      click("etcd-copy");
      assertThat(onFx(() -> Clipboard.getSystemClipboard().getString()))
          .matches("export ENDPOINTS=(http://127.0.0.1:\\d+,?){3}");

      press(KeyCode.DIGIT1);
      hover("action-kill");
      await(
          "the same in a terminal",
          () -> textOf("face-terminal").equals("$ lifeboat member kill n1"));

      click("action-etcd-stop");
      await("that n1 can start", () -> !find("action-start-with-flags").isDisabled());
      onFx(() -> {
        ((TextField) find("etcd-flags")).setText("--pre-vote=false");
        return true;
      });
      click("action-start-with-flags");
      await("its flags", () -> textOf("column-flags-of-n1").equals("n1 --pre-vote=false"));
    } finally {
      console.quit();
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }

  @Test
  void hostsPageStartsProcessesWithChosenTimeout() throws Exception {
    FxToolkit.registerPrimaryStage();
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    VisitedConsole console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(1), folder);
    try {
      adopt(console.stage());
      size(1440, 900);
      await("a leader", () -> textOf("status-leader").startsWith("n1 leads"));
      click("details");
      openByPalette("Hosts");
      click("hosts-turn-on");
      onFx(() -> {
        ((ComboBox<?>) find("new-cluster-timeout")).getSelectionModel().selectNext();
        return null;
      });
      assertThat(onFx(() -> textOf("new-cluster-pace"))).contains("for 1 to 2 s");
      click("new-cluster-start");

      await(
          "the new timeouts",
          () -> textOf("run-facts").contains("timeout 1000 ms · heartbeat 200 ms"));
      await(
          "the page in use",
          () -> isThere("hosts-summary") && textOf("hosts-summary").contains("separate process"));
    } finally {
      console.quit();
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }

  @Test
  void paxosClusterReplacesRaftClusterAndShowsPaxosViews() throws Exception {
    FxToolkit.registerPrimaryStage();
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    VisitedConsole console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(3), folder);
    try {
      adopt(console.stage());
      size(1440, 900);
      await("Raft", () -> textOf("run-facts").startsWith("Raft"));
      click("new-cluster-open");
      click("new-cluster-paxos");
      click("new-cluster-start");
      await("Paxos", () -> textOf("run-facts").startsWith("Paxos"));
      click("details");
      click("show-safety");
      await("its properties", () -> textOf("safety-summary").contains("of Paxos hold"));
      assertThat(onFx(() -> isThere("vote-guard"))).isFalse();
      click("show-data");
      click("show-log");
      await("decided slots", () -> !find("slots-live").lookupAll(".slot:decided").isEmpty());
    } finally {
      console.quit();
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }
}
