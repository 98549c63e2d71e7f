package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/**
 * Pictures of the shop and its switches: {@code ./lifeboat test SwitchPictures -Dscreenshots=true}.
 */
class SwitchPictures extends GuiTest {
  private void shotAfter(int seconds, String name) throws Exception {
    Pacing.pause(Duration.ofSeconds(seconds));
    shot("switches-" + name);
  }

  private void look(int width, int height, Language language, Theme theme) throws Exception {
    size(width, height);
    language(language);
    theme(theme);
  }

  @Test
  void capturesOverloadAndLostQuorum() throws Exception {
    EmbeddedCluster cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(49)
                .withSize(3)
                .withWorkload(WorkloadSettings.SHOP)
                .withTolerance(ToleranceLevel.LOW)
                .withPolicy(BuiltInPolicies.find("conservative").orElseThrow()));
    open(cluster, 1440, 900);
    await("answers", () -> state().client().totalAcknowledged() > 0);
    click("show-degradation");
    theme(Theme.LIGHT);
    shotAfter(4, "idle");
    click("open-usual-load");
    shotAfter(0, "usual-load");
    click("open-usual-load");
    cluster.submit(new NemesisCommand.Overload(2, 0));
    look(1280, 640, Language.ENGLISH, Theme.LIGHT);
    shotAfter(10, "low-small");
    look(1440, 900, Language.ENGLISH, Theme.DARK);
    shotAfter(1, "low");
    click("degrade-shed-batch");
    shotAfter(16, "low-shed");
    look(1000, 700, Language.ENGLISH, Theme.LIGHT);
    shotAfter(1, "low-shed-narrow");
    click("degrade-shed-batch");
    click("tolerance-medium");
    look(1920, 1080, Language.CHINESE, Theme.DARK);
    shotAfter(6, "medium-zh");
    look(1280, 640, Language.ENGLISH, Theme.DARK);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> isThere("stage-logs"));
    press(KeyCode.TAB);
    press(KeyCode.TAB);
    press(KeyCode.DIGIT4);
    shotAfter(4, "stage");
    press(KeyCode.DIGIT4);
    press(KeyCode.ESCAPE);
    click("heal-all");
    click("show-degradation");
    look(1440, 900, Language.ENGLISH, Theme.LIGHT);
    shotAfter(5, "healed");
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(1), 0));
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(2), 0));
    shotAfter(5, "no-quorum");
    click("degrade-stale-reads");
    look(1280, 640, Language.CHINESE, Theme.LIGHT);
    shotAfter(5, "no-quorum-stale-zh");
  }
}
