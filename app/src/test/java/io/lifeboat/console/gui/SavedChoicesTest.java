package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.util.Locale;
import java.util.Set;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void savesEndOfTourAtOnce() throws Exception {
    VisitedConsole console =
        VisitedConsole.openFirstTime(config -> new ScriptedCluster(3, true), folder);
    try {
      adopt(console.stage());
      await("the tour", () -> isThere("tour-skip"));
      // The card makes way for the nodes when they appear.
      await("the cluster", () -> isThere("node-n3") && textOf("status-leader").contains("leads"));
      assertThat(saved().tourSeen()).isFalse();
      click("tour-skip");
      await("the end of the tour", () -> saved().tourSeen());
    } finally {
      console.quit();
    }
  }

  @Test
  void savesDetailsAndOpenedPagesAtOnce() throws Exception {
    VisitedConsole console =
        VisitedConsole.open(
            config -> new ScriptedCluster(3, true), ClusterConfig.defaults(7), folder);
    try {
      adopt(console.stage());
      click("details");
      await("the details", () -> saved().details());
      assertThat(isThere("show-recordings")).isFalse();
      press(KeyCode.SHORTCUT, KeyCode.O);
      await(
          "the page",
          () -> isThere("show-recordings") && saved().openedPages().equals(Set.of("recordings")));
    } finally {
      console.quit();
    }
  }

  @ParameterizedTest
  @CsvSource({"Respond to your first alarm", "Diagnose a network fault"})
  void drillShowsLinksAndLeavesDetailsOff(String drill) throws Exception {
    VisitedConsole console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(3), folder);
    try {
      adopt(console.stage());
      await("the window", () -> isThere("overview"));
      openByPalette("Start " + drill);
      await("the briefing", () -> isThere("drill-begin"));
      awaitFrames();
      assertThat(isThere("show-links")).isTrue();
      assertThat(isThere("show-safety")).isFalse();
    } finally {
      console.quit();
    }
    assertThat(saved().details()).isFalse();
  }

  private Language savedLanguage() {
    return saved().language();
  }

  private Preferences saved() {
    PreferencesStore store = new PreferencesStore(folder.resolve("preferences.json"));
    return store.load(Locale.ENGLISH).preferences();
  }
}
