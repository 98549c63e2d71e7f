package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.recording.replay.RecordedCluster;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.Navigator;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.pages.hosts.etcd.EtcdPanel;
import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;

class EtcdPageTest extends GuiTest {
  @Test
  void replayOffersNoLineForTerminal() throws Exception {
    ConsoleState state =
        Facts.healthyEtcd(3).add(new Fact.MembersSetUp("3.4.23", "data", List.of())).state();
    CommandService commands =
        CommandService.ofRecording(new RecordedCluster(() -> state), () -> state);
    openAlone(
        () -> {
          EtcdPanel page =
              new EtcdPanel(
                  new ViewContext(
                      new Display(state),
                      new Actions(commands, () -> state),
                      new I18n(Language.ENGLISH),
                      new Appearance(Theme.LIGHT, 1),
                      new NoNavigation()));
          page.show(state);
          return page;
        },
        900,
        600);

    assertThat(onFx(() -> ((Label) find("etcd").lookup(".deployment-summary")).getText()))
        .startsWith("The members ran etcd 3.4.23.");
    assertThat(onFx(() -> find("etcd").lookup("#etcd-endpoints").isVisible())).isFalse();
  }

  private static final class NoNavigation implements Navigator {
    @Override
    public void open(String id) {}

    @Override
    public void openEvent(long sequence) {}

    @Override
    public void showMessage(String text) {}
  }
}
