package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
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
import java.util.Map;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;

class EtcdPageTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);

  private static Facts setUp() {
    MemberSettings n1 = new MemberSettings(N1, "a1", "client", "peer", "n1", List.of());
    return Facts.healthyEtcd(3).add(new Fact.MembersSetUp("3.4.23", "data", List.of(n1)));
  }

  private void replay(ConsoleState state) throws Exception {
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
  }

  @Test
  void showsVersionsOfMembersAndCluster() throws Exception {
    Map<NodeId, String> versions = Map.of(N1, "3.5.30", NodeId.of(2), "3.4.23");
    replay(setUp().add(new Fact.VersionsObserved(versions, "3.4.0")).state());

    assertThat(onFx(() -> ((Label) find("etcd").lookup(".deployment-summary")).getText()))
        .startsWith("The members ran etcd 3.4.23 and 3.5.30 (cluster version 3.4.0).");
    assertThat(onFx(() -> ((Label) find("column-version-of-n1")).getText())).isEqualTo("3.5.30");
  }

  @Test
  void replayOffersNoLineForTerminal() throws Exception {
    replay(setUp().state());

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
