package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.bootstrap.VisitedConsole;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/** A user's own system, from the form to the loss of a site. */
class SitesInWindowTest extends GuiTest {
  private void fill(String id, String text) throws Exception {
    onFx(() -> {
      ((TextField) find(id)).setText(text);
      return true;
    });
  }

  @SuppressWarnings("unchecked") // these boxes hold numbers
  private void choose(String id, int value) throws Exception {
    onFx(() -> {
      ((ComboBox<Integer>) find(id)).setValue(value);
      return true;
    });
  }

  @Test
  void formBuildsSystemThatSurvivesLossOfSite() throws Exception {
    FxToolkit.registerPrimaryStage();
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    VisitedConsole console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(1), folder);
    try {
      adopt(console.stage());
      size(1280, 640);
      await("Raft", () -> textOf("run-facts").startsWith("Raft"));
      click("new-cluster-open");
      choose("new-cluster-sites", 2);
      assertThat(textOf("system-outlook"))
          .startsWith("The cluster would not survive the loss of Frankfurt.");

      choose("new-cluster-sites", 3);
      fill("site-name-0", "Paris");
      assertThat(textOf("system-outlook")).contains("already in use");
      assertThat(find("new-cluster-start").isDisabled()).isTrue();
      fill("site-name-0", "Oslo");
      choose("site-count-0", 1);
      choose("site-count-1", 1);
      fill("round-trip-0-1", "20");
      assertThat(textOf("system-outlook"))
          .startsWith("The cluster survives")
          .contains("waits for Paris.", "without Oslo", "If Oslo is only cut off");
      choose("new-cluster-sites", 4);
      assertThat(textOf("system-outlook")).isEqualTo("Give each site a name.");
      choose("new-cluster-sites", 2);
      choose("new-cluster-sites", 3);
      assertThat(textOf("system-outlook")).contains("without Oslo", "without Virginia");
      assertThat(textOf("new-cluster-pace")).contains("0.9 to 1.8 s");
      click("new-cluster-start");

      await(
          "the sites",
          () -> isThere("standing-Oslo") && textOf("standing-Oslo").equals("can be lost"));
      await("a leader next to the clients", () -> textOf("status-leader").startsWith("osl-1"));
      click("site-Oslo");
      click("menu-lose-Oslo");
      await("the loss", () -> textOf("standing-Oslo").equals("down"));
      await("the others", () -> textOf("standing-Paris").equals("is needed"));
      click("site-Oslo");
      click("menu-back-Oslo");
      await("its return", () -> textOf("standing-Oslo").equals("can be lost"));
    } finally {
      console.quit();
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }
}
