package io.lifeboat.console.gui;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.OperatorCommand.BackUp;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.pages.data.DataTab;
import io.lifeboat.console.ui.stage.PresentationHost;
import java.util.List;
import java.util.Map;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pictures of the Data page on real clusters, in target/screenshots. */
class DataPictures extends GuiTest {
  @ParameterizedTest
  @EnumSource(EngineKind.class)
  void capturesTabs(EngineKind engine) throws Exception {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty(), "etcd is not installed");
    EmbeddedCluster cluster =
        new EmbeddedCluster(ClusterConfig.defaults(7).withSize(5).withEngine(engine));
    open(cluster, 1440, 900);
    await("entries", () -> state().nodes().stream().anyMatch(node -> node.commitIndex() > 60));
    List<NodeId> followers =
        state().members().all().stream()
            .filter(node -> !node.equals(state().service().leader()))
            .toList();
    for (Command command :
        List.of(
            new BackUp(),
            new SetSwitch(SwitchName.AUTO_REPAIR, false),
            new DamageFiles(followers.get(0), FileDamage.FLIP_BITS, 0, 1, false),
            new ScrubNode(followers.get(0)),
            new ScrubNode(followers.get(1)),
            new StopNode(followers.get(2)),
            new NemesisCommand.WipeDisk(followers.get(2), false),
            new BackUp())) {
      cluster.submit(command).outcome().toCompletableFuture().join();
    }
    click("show-data");
    capture(engine + "-1440", Language.ENGLISH, Theme.DARK);
    size(1280, 640);
    capture(engine + "-1280", Language.ENGLISH, Theme.LIGHT);
    size(1920, 1080);
    capture(engine + "-1920", Language.CHINESE, Theme.DARK);
    size(1280, 720);
    language(Language.ENGLISH);
    click("show-cluster");
    long term = state().service().term();
    click("quick-kill-leader");
    await(
        "a new leader",
        () -> state().service().leader() != null && state().service().term() > term);
    press(KeyCode.SHORTCUT, KeyCode.P);
    for (String tab : List.of("log", "files")) {
      onFx(() -> {
        stage().setFullScreen(false);
        console().window().layout().selectPanels(Map.of("centre", tab));
        ((PresentationHost) find("console")).stage().setRight(null);
        return null;
      });
      shot("data-" + engine + "-stage-" + tab);
    }
  }

  private void capture(String name, Language language, Theme theme) throws Exception {
    language(language);
    theme(theme);
    for (DataTab tab : DataTab.values()) {
      click("show-" + tab.id());
      shot("data-" + name + "-" + tab.id());
    }
  }
}
