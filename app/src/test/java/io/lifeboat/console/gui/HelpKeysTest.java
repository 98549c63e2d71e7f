package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of keys is read by keyboard. */
class HelpKeysTest extends GuiTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void scrollsByKeys(boolean onStage) throws Exception {
    open(new ScriptedCluster(3, true), 1000, 640);
    awaitLeader(NodeId.of(1));
    if (onStage) {
      press(KeyCode.SHORTCUT, KeyCode.P);
      await("the stage", () -> isThere("stage-figures"));
    }
    type("?");
    await("the list", () -> isThere("help"));
    awaitFrames();

    assertThat(positionAfter(KeyCode.DOWN)).isPositive();
    assertThat(positionAfter(KeyCode.UP)).isZero();
    assertThat(positionAfter(KeyCode.END)).isEqualTo(1);
    assertThat(positionAfter(KeyCode.PAGE_UP)).isLessThan(1);
    assertThat(positionAfter(KeyCode.HOME)).isZero();
    assertThat(positionAfter(KeyCode.PAGE_DOWN)).isPositive();
  }

  private double positionAfter(KeyCode key) throws Exception {
    press(key);
    return onFx(() -> ((ScrollPane) find("help").lookup(".scroll-pane")).getVvalue());
  }
}
