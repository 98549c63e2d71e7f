package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.bootstrap.VisitedConsole;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/** The whole console on real clusters. */
class NewClusterTest extends GuiTest {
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
      click("show-safety");
      await("its properties", () -> textOf("safety-summary").contains("of Paxos hold"));
      assertThat(onFx(() -> isThere("vote-guard"))).isFalse();
      click("show-logs");
      await("decided slots", () -> !find("slots-live").lookupAll(".slot:decided").isEmpty());
    } finally {
      console.quit();
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }
}
