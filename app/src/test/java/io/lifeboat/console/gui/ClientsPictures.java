package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pictures of what clients get on a real cluster, in target/screenshots. */
class ClientsPictures extends GuiTest {
  private void runFor(int seconds) {
    long until = state().nowMicros() + seconds * 1_000_000L;
    await("more of the chart", () -> state().nowMicros() > until);
  }

  private void shots(String name) throws Exception {
    for (String page : List.of("degradation", "cluster")) {
      click("show-" + page);
      runFor(1);
      shot("clients-" + page + "-" + name);
    }
  }

  @Test
  void capturesLostQuorumAndOverload() throws Exception {
    EmbeddedCluster cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(49)
                .withSize(3)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withPolicy(BuiltInPolicies.find("conservative").orElseThrow()));
    open(cluster, 1440, 900);
    await("answers", () -> state().client().totalAcknowledged() > 0);
    click("show-clients");
    theme(Theme.DARK);
    runFor(20);
    shot("clients-calm");
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(1), 12_000));
    runFor(5);
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(2), 7_000));
    runFor(18);
    shot("clients-quorum-en-dark-1440x900");
    cluster.submit(new NemesisCommand.Overload(3, 0));
    runFor(6);
    cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.LOW));
    runFor(7);
    size(1280, 640);
    theme(Theme.LIGHT);
    shots("en-light-1280x640");
    size(1920, 1080);
    language(Language.CHINESE);
    theme(Theme.DARK);
    shots("zh-dark-1920x1080");
  }
}
