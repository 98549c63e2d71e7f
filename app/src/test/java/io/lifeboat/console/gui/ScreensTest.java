package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.WindowBounds;
import io.lifeboat.console.ui.shell.frame.Screens;
import java.util.List;
import java.util.Locale;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** The headless screen has 1920 × 1200 pixels. */
class ScreensTest extends GuiTest {

  @Test
  void boundsSavedOnLargerScreenShrinkToThisOne() throws Exception {
    open(new ScriptedCluster(3, true), 1280, 640);
    Preferences saved =
        Preferences.defaults(Locale.ENGLISH)
            .withTourSeen(true)
            .withWindow(new WindowBounds(100, 50, 2560, 1400, false));

    List<Double> restored =
        onFx(() -> {
          console().open(stage(), saved, () -> {});
          return boundsOf(stage());
        });

    assertThat(restored).containsExactly(0.0, 0.0, 1920.0, 1200.0);
  }

  @Test
  void windowOverEdgeMovesBackAndKeepsItsSize() throws Exception {
    assertThat(onFx(() -> fitted(800, 700, 0))).containsExactly(640.0, 560.0, 1280.0, 640.0, 0.0);
    assertThat(onFx(() -> fitted(30, 40, 0))).containsExactly(30.0, 40.0, 1280.0, 640.0, 0.0);
  }

  @Test
  void minimumSizeYieldsToScreen() throws Exception {
    assertThat(onFx(() -> fitted(0, 0, 1300))).endsWith(1200.0);
  }

  /** The bounds, followed by the minimum height. */
  private static List<Double> fitted(double x, double y, double minHeight) {
    Stage stage = new Stage();
    stage.setX(x);
    stage.setY(y);
    stage.setWidth(1280);
    stage.setHeight(640);
    stage.setMinHeight(minHeight);
    Screens.fit(stage);
    return List.of(
        stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight(), stage.getMinHeight());
  }

  private static List<Double> boundsOf(Stage stage) {
    return List.of(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight());
  }
}
