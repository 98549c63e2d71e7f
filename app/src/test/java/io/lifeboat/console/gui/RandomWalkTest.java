package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.time.Duration;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RandomWalkTest extends WalkFixture {
  @Test
  @Timeout(900)
  void shortWalkFindsNothing() throws Exception {
    walk(Long.getLong("walk.seed", 1), Integer.getInteger("walk.steps", 60));
  }

  // Each check finds a planted fault

  private ScriptedCluster startScripted() throws Exception {
    ScriptedCluster scripted = new ScriptedCluster(5, true);
    start(scripted);
    timeout = Duration.ofMillis(300);
    check();
    assertThat(findings).isEmpty();
    return scripted;
  }

  private void assertFound(String... words) {
    assertThat(findings.values()).anySatisfy(finding -> assertThat(finding).contains(words));
  }

  @Test
  void findsPlantedException() throws Exception {
    startScripted();
    Button button = (Button) onFx(() -> find("quick-custom"));
    run(() ->
        button.setOnAction(e -> {
          throw new IllegalStateException("planted");
        }));
    attempt(() -> operate(button));
    attempt(this::check);
    assertFound("exception", "planted");
  }

  @Test
  void findsPlantedButtonThatDoesNothing() throws Exception {
    startScripted();
    Button button = (Button) onFx(() -> find("toggle-dock"));
    run(() -> button.setOnAction(null));
    operate(button);
    assertFound("does nothing", "toggle-dock");
  }

  @Test
  void seesChangeThatOnlyCanvasShows() throws Exception {
    startScripted();
    timeout = Duration.ofSeconds(20);
    click("show-timeline");
    awaitFrames();

    operate(onFx(() -> find("timeline-zoom-in")));
    operate(onFx(() -> find("timeline-zoom-out")));

    assertThat(findings).isEmpty();
  }

  @Test
  void findsPlantedClippedTexts() throws Exception {
    startScripted();
    run(() -> {
      ((Button) find("quick-overload")).setMaxWidth(40);
      find("quick-custom").setTranslateY(HEIGHT);
    });
    check();
    assertFound("quick-overload", "is cut");
    assertFound("quick-custom", "beyond an edge");
  }

  @Test
  void findsPlantedFalseSentencesInBothLanguages() throws Exception {
    startScripted().submit(new KillNode(NodeId.of(1), 0));
    awaitLeader(NodeId.of(2));
    for (Language language : Language.values()) {
      language(language);
      run(() -> {
        console().window().drawNow();
        ((Labeled) find("status-leader")).setText(textOf("status-leader").replace("n2", "n1"));
        ((Labeled) find("status-quorum")).setText(console().i18n().text(UiMsg.QUORUM_MARGIN, 2));
        findings.clear();
        checkBand();
      });
      assertThat(findings.values()).hasSize(2).allMatch(finding -> finding.contains("false"));
    }
  }

  @Test
  void findsPlantedHealAllThatHealsNothing() throws Exception {
    startScripted().submit(new KillNode(NodeId.of(4), 0));
    await("the alarm", () -> !state().alarms().active().isEmpty());
    run(() -> ((Button) find("heal-all")).setOnAction(null));
    healAll();
    assertFound("not healed", "n4");
  }
}
