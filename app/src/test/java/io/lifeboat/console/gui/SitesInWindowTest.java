package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.bootstrap.VisitedConsole;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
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
  void savedSystemOpensAgain() throws Exception {
    List<NewClusterSettings> started = new ArrayList<>();
    setup =
        WindowSetup.of(
            new WindowRole.Operator(
                null, new WindowRole.OtherClusters(started::add, _ -> {}, null)));
    open(new ScriptedCluster(5, true), 1280, 640);
    awaitLeader(NodeId.of(1));
    files.next = folder.resolve("mine.json");
    click("new-cluster-open");
    click("system-open");
    await("the refusal", () -> textOf("system-problem").startsWith("The file was not opened"));
    choose("new-cluster-sites", 4);
    fill("site-name-3", "Hong Kong");
    click("system-save");
    await("the file", () -> textOf("system-saved").startsWith("Saved as mine.json"));
    press(KeyCode.ESCAPE);

    click("new-cluster-open");
    click("system-open");
    await("its sites", () -> textOf("system-outlook").contains("without Hong Kong"));
    shot("sites-form-four-1280x640");
    click("new-cluster-start");

    assertThat(started.getFirst().system()).isEqualTo(SystemFiles.load(files.next));
    assertThat(started.getFirst().electionTimeoutMs()).isEqualTo(1_500);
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
