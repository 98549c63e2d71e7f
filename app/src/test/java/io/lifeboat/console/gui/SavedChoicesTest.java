package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** A choice is on disk while the console is still open, so that a kill does not lose it. */
class SavedChoicesTest extends GuiTest {
  @Test
  void savesEachChangeOfLanguageAtOnce() throws Exception {
    VisitedConsole console =
        VisitedConsole.open(
            config -> new ScriptedCluster(3, true), ClusterConfig.defaults(7), folder);
    try {
      adopt(console.stage());

      click("language");
      await("the choice", () -> savedLanguage() == Language.CHINESE);
      click("language");
      await("the first language again", () -> savedLanguage() == Language.ENGLISH);
    } finally {
      console.quit();
    }
    assertThat(savedLanguage()).isEqualTo(Language.ENGLISH);
  }

  private Language savedLanguage() {
    PreferencesStore store = new PreferencesStore(folder.resolve("preferences.json"));
    return store.load(Locale.ENGLISH).preferences().language();
  }
}
