package io.lifeboat.console.gui;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timeline and events after several faults and elections, for a person to look at. */
class DockPictures extends GuiTest {
  @ParameterizedTest
  @ValueSource(ints = {5, 9})
  void capturesTimelineAndEvents(int nodes) throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(nodes, true);
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    Turmoil.play(cluster);
    awaitLeader(Turmoil.LAST_LEADER);
    shotBoth(nodes + "-en-light-1280x640");
    click("events-page-failovers");
    shot("dock-failovers-" + nodes);
    click("events-page-all");
    press(KeyCode.N);
    shot("dock-detail-" + nodes);
    press(KeyCode.ESCAPE);
    size(1440, 900);
    shotBoth(nodes + "-en-light-1440x900");
    language(Language.CHINESE);
    theme(Theme.DARK);
    size(1920, 1080);
    shotBoth(nodes + "-zh-dark-1920x1080");
    size(1280, 640);
    shotBoth(nodes + "-zh-dark-1280x640");
  }

  private void shotBoth(String name) throws Exception {
    for (String tab : List.of("timeline", "occurrences")) {
      click("show-" + tab);
      shot("dock-" + tab + "-" + name);
    }
  }
}
