package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import javafx.animation.Animation;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextInputControlSkin;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a window may not do while the cluster is calm, however fast the machine is. */
class CalmWindowTest extends GuiTest {
  private final ScriptedCluster cluster = new ScriptedCluster(5, false);

  @BeforeEach
  void openOnACalmCluster() throws Exception {
    open(cluster, 1440, 900);
    cluster.comeUp();
    awaitLeader(NodeId.of(1));
    onFx(() -> {
      console().display().reduceMotionProperty().set(true);
      return null;
    });
  }

  @Test
  void valueUpdateCreatesNoSceneNodes() throws Exception {
    awaitCommit(500_000);
    Set<Node> before = everything();

    awaitCommit(500_001);
    assertThat(newSince(before)).isEmpty();

    // The check finds a label that is made again.
    onFx(() -> {
      Node value = find("face-commit");
      Pane place = (Pane) value.getParent();
      place.getChildren().set(place.getChildren().indexOf(value), new Label("500,001"));
      return null;
    });
    assertThat(newSince(before)).isNotEmpty();
  }

  @Test
  void caretStopsBlinkingAfterFocusLoss() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("logs");
    await("a blinking caret", () -> isBlinking("palette-field"));

    press(KeyCode.ESCAPE);

    await("a caret at rest", () -> !isBlinking("palette-field"));
    awaitFrames();
    assertThat(onFx(() -> isBlinking("palette-field"))).isFalse();
  }

  /** JavaFX does not tell whether a caret's animation runs, so this reads its private fields. */
  private boolean isBlinking(String id) {
    try {
      Object skin = ((TextField) stage().getScene().lookup("#" + id)).getSkin();
      Field blinking = TextInputControlSkin.class.getDeclaredField("caretBlinking");
      Field timeline = blinking.getType().getDeclaredField("caretTimeline");
      blinking.setAccessible(true);
      timeline.setAccessible(true);
      return ((Animation) timeline.get(blinking.get(skin))).getStatus() == Animation.Status.RUNNING;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the skin of text fields has changed", e);
    }
  }

  private void awaitCommit(long index) throws Exception {
    for (int node = 1; node <= 5; node++) {
      NodeId id = NodeId.of(node);
      cluster.tell(new Fact.NodeLevels(id, 1, NodeId.of(1), index, index, index));
    }
    String shown = "%,d".formatted(index);
    await("commit index " + shown, () -> textOf("face-commit").equals(shown));
    awaitFrames();
  }

  private Set<Node> newSince(Set<Node> before) throws Exception {
    Set<Node> now = everything();
    now.removeAll(before);
    return now;
  }

  private Set<Node> everything() throws Exception {
    return onFx(() -> {
      Set<Node> all = Collections.newSetFromMap(new IdentityHashMap<>());
      collect(stage().getScene().getRoot(), all);
      return all;
    });
  }

  private static void collect(Node node, Set<Node> all) {
    all.add(node);
    if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(child -> collect(child, all));
    }
  }
}
