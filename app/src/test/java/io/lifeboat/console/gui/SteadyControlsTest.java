package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.control.SteadyButton;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** A click moves no button, and puts no other action in the place of the clicked one. */
class SteadyControlsTest extends GuiTest {
  @Test
  void secondPressDoesNotRunNextActionEvenWithoutHover() throws Exception {
    AtomicBoolean repaired = new AtomicBoolean();
    SteadyButton.Offer repair = offer("repair", () -> repaired.set(true));
    openAlone(
        () -> {
          SteadyButton place = new SteadyButton();
          place.setMouseTransparent(true);
          place.offer(offer("acknowledge", () -> place.offer(repair)));
          return place;
        },
        300,
        100);

    onFx(() -> {
      Button button = (Button) find("acknowledge");
      button.fire();
      button.fire();
      return null;
    });

    assertThat(repaired).isFalse();
    await("the next action", () -> isThere("repair") && !find("repair").isDisabled());
  }

  private static SteadyButton.Offer offer(String id, Runnable run) {
    return new SteadyButton.Offer(id, id, id, "", true, run);
  }

  @Test
  void answerOnReplicasTabMovesNoButton() throws Exception {
    open(new ScriptedCluster(5, true), 1000, 700);
    awaitLeader(NodeId.of(1));
    click("show-data");
    click("write-key");
    press(KeyCode.SHORTCUT, KeyCode.A);
    type("the-price-of-a-ticket-for-the-evening-ferry");
    onFx(() -> {
      ((TextField) find("write-value")).setText("25");
      return null;
    });
    awaitFrames();
    List<Point2D> before = onFx(this::places);

    click("write-once");
    await("the answer", () -> textOf("hand-answer").contains("the-price"));
    awaitFrames();

    shot("replicas-long-answer");
    assertThat(onFx(this::places)).isEqualTo(before);
  }

  private List<Point2D> places() {
    return Stream.of("write-once", "read-once", "hand-priority", "break-change-value")
        .map(id -> find(id).localToScene(0, 0))
        .toList();
  }
}
