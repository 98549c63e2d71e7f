package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pauses and steps a real cluster by clicks and keys. */
@Timeout(300)
class PausedWindowTest extends GuiTest {

  private void openConsole(EngineKind engine) throws Exception {
    open(new EmbeddedCluster(ClusterConfig.defaults(7).withEngine(engine)), 1440, 900);
    await("the first writes", () -> textOf("status-writes").endsWith(" 0 lost"));
  }

  private boolean isPaused() {
    return isThere("past-mark") && textOf("past-mark").equals("Paused");
  }

  private void pause() {
    click("clock-pause");
    await("the pause", this::isPaused);
  }

  private void stepUntil(String words) throws Exception {
    for (int step = 0; step < 40 && !onFx(() -> textOf("headline")).contains(words); step++) {
      String told = onFx(() -> textOf("headline") + textOf("status-clock"));
      type("g");
      await("a step", () -> !told.equals(textOf("headline") + textOf("status-clock")));
    }
    assertThat(onFx(() -> textOf("headline"))).contains(words);
  }

  private List<String> messages() {
    return find("overview").lookupAll(".step-message").stream().map(Node::getId).toList();
  }

  private void shootEverywhere(String name) throws Exception {
    shot(name);
    size(1280, 640);
    theme(Theme.DARK);
    language(Language.CHINESE);
    shot(name + "-small");
    language(Language.ENGLISH);
    theme(Theme.LIGHT);
    size(1440, 900);
  }

  @ParameterizedTest
  @CsvSource({
    "ATOMIX, is a candidate, Vote for, is the leader",
    "PAXOS, prepares ballot, Prepare for, leads with"
  })
  void stepsThroughElectionAndDropsMessage(EngineKind engine, String asks, String word, String wins)
      throws Exception {
    openConsole(engine);
    pause();
    click("quick-kill-leader");
    await("the loss", () -> textOf("status-clock").contains("was lost"));

    stepUntil(asks);
    await("the requests", () -> messages().size() >= 3);
    String dropped = onFx(() -> messages().getFirst());
    assertThat(onFx(() -> textOf(dropped))).startsWith(word);
    click(dropped);
    await("one request less", () -> !messages().contains(dropped));
    stepUntil(wins);

    click("clock-pause");
    await("the service", () -> !isPaused() && textOf("status-leader").contains("leads"));
    assertThat(onFx(this::messages)).isEmpty();
  }

  @Test
  void tellsVotesAndLeavesOtherRequestsOnTheirLinks() throws Exception {
    openConsole(EngineKind.ATOMIX);
    pause();
    click("quick-kill-leader");

    stepUntil("3 votes that it needs");

    shootEverywhere("paused-election");
    assertThat(onFx(() -> textOf("status-clock"))).contains("nothing times out");
    assertThat(onFx(this::messages)).isNotEmpty();
  }

  @Test
  void followsWriteAndTellsThatItIsKept() throws Exception {
    openConsole(EngineKind.ATOMIX);
    pause();
    click("clock-write");
    await(
        "the value",
        () -> isThere("write-value") && textOf("write-value").equals("Value: write 1"));
    await("the wait", () -> textOf("status-clock").contains("waits for the clock"));

    stepUntil("nodes have it now");
    shootEverywhere("paused-write");
    stepUntil("write is safe");
    click("quick-kill-leader");
    stepUntil("is kept: a majority had it");

    await("the verdict", () -> textOf("write-verdict").equals("Kept by the next leader"));
    shot("paused-write-kept");
  }

  @Test
  void spacePausesAndHealAllRestoresTheClock() throws Exception {
    openConsole(EngineKind.ATOMIX);
    onFx(() -> {
      ((ChoiceBox<?>) find("clock-speed")).getSelectionModel().select(1);
      return null;
    });
    await("slow motion", () -> textOf("status-clock").equals("Speed 1/4 ×"));
    shot("slowed");
    click("node-n1");
    press(KeyCode.SPACE);
    await("the pause", this::isPaused);
    click("quick-kill-leader");
    size(1280, 640);
    shot("paused-with-side");

    click("heal-all");

    await("full speed", () -> !isPaused() && !isThere("status-clock"));
    await("all nodes", () -> textOf("headline").contains("Back to normal"));
  }

  @Test
  void spaceAfterClickPausesInsteadOfPressingAgain() throws Exception {
    openConsole(EngineKind.ATOMIX);
    click("clock-step");
    await("the step", () -> textOf("headline").contains("ms pass"));

    press(KeyCode.SPACE);

    await("the end of the pause", () -> !isPaused());
  }

  @Test
  void nextStepStaysInThePastWhileLookingBack() throws Exception {
    openConsole(EngineKind.ATOMIX);
    type("z");
    await("the frozen display", () -> textOf("clock-pause").equals("Back to live"));

    click("clock-step");
    click("clock-pause");

    await("the running cluster", () -> textOf("clock-pause").equals("Pause"));
  }

  @Test
  void freeStageHasTheControls() throws Exception {
    openConsole(EngineKind.ATOMIX);
    size(1920, 1080);
    press(KeyCode.SHORTCUT, KeyCode.P);
    click("stage-clock-pause");
    type("x");
    click("stage-clock-step");

    await(
        "the first request",
        () -> !messages().isEmpty() || textOf("caption-title").contains("ms pass"));
    shot("paused-stage");
    press(KeyCode.SPACE);
    await(
        "the new leader",
        () -> messages().isEmpty() && textOf("stage-clock-pause").equals("Pause"));
  }
}
