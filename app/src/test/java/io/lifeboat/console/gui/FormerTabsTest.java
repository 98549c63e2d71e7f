package io.lifeboat.console.gui;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.ui.dock.Dock;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pages and tabs that earlier versions saved open their places of today. */
class FormerTabsTest extends WholeWindowTest {
  @Test
  void everyFormerNameOpensItsPlace() throws Exception {
    openWithAllPages(new ScriptedCluster(3, true), 1440, 900);

    assertThat(restore("'dock': 'trends'")).containsEntry("dock", Dock.CLIENTS);
    assertThat(restore("'dock': 'failovers'")).containsEntry("dock", Dock.EVENTS);
    assertThat(restore("'bottom-right': 'trends'")).containsEntry("dock", Dock.CLIENTS);
    assertThat(restore("'dock': 'decisions'")).containsEntry("dock", Dock.EVENTS);
    assertThat(restore("'centre': 'logs'")).contains(entry("centre", "data"), entry("data", "log"));
    assertThat(restore("'centre': 'detection'")).containsEntry("data", "replicas");
    assertThat(restore("'degradation': 'details'")).containsEntry("degradation", "policies");
    assertThat(restore("'degradation': 'load'")).containsEntry("degradation", "traffic");
    assertThat(restore("'centre': 'incidents'")).containsEntry("centre", "drills");
    assertThat(restore("'centre': 'links', 'bottom-left': 'trends', 'bottom-right': 'safety'"))
        .contains(entry("centre", "cluster"), entry("dock", "links"));
  }

  private Map<String, String> restore(String decks) throws Exception {
    String json = ("{'decks': {" + decks + "}}").replace('\'', '"');
    Path file = Files.writeString(folder.resolve("former.json"), json);
    Preferences saved = new PreferencesStore(file).load(Locale.ENGLISH).preferences();
    WindowLayout layout = console().window().layout();
    return onFx(() -> {
      layout.selectPanels(saved.decks());
      return layout.selectedPanels();
    });
  }
}
