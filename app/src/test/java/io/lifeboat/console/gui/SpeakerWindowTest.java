package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.event.Event;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The speaker's window in the whole console, on one screen, while the talk changes its cluster. */
class SpeakerWindowTest extends GuiTest {
  private static final String TALK =
      """
      {"title": "T", "parts": [{"say": "One", "chapter": "A"}, {"say": "Two", "chapter": "B"}]}
      """;

  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;

  private void present(boolean isAuto) throws Exception {
    console =
        VisitedConsole.open(
            _ -> new ScriptedCluster(5, true),
            ClusterConfig.defaults(1),
            folder,
            DemoParser.parse("talk.json", TALK).withAuto(isAuto).from(1));
    adopt(console.stage());
    await("the stage", () -> textOf("caption-title").equals("One") && stage().isFullScreen());
    assertThat(isThere("speaker-view")).isFalse();
  }

  @AfterEach
  void quit() throws Exception {
    console.quit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private List<Double> placeOfStage() throws Exception {
    return onFx(() -> List.of(stage().getX(), stage().getY(), stage().getWidth()));
  }

  @Test
  void windowsStayOverChangeOfClusterAndViewClosesWithTalk() throws Exception {
    present(false);
    press(KeyCode.M);
    await(
        "two windows",
        () -> isThere("speaker-view") && !stage().isFullScreen() && stage().getWidth() < 1100);
    Window view = onFx(() -> find("speaker-view").getScene().getWindow());
    AtomicBoolean wasHidden = new AtomicBoolean();
    view.setOnHidden(_ -> wasHidden.set(true));
    List<Double> place = placeOfStage();

    click("speaker-section-2");
    await("part 2", () -> textOf("caption-title").equals("Two"));
    await("the new talk", () -> textOf("speaker-next").equals("The closing card"));

    assertThat(wasHidden).isFalse();
    assertThat(placeOfStage()).isEqualTo(place);
    press(KeyCode.ESCAPE);
    await("the chooser", () -> isThere("present-resume"));
    assertThat(onFx(() -> find("present-resume").getScene().getWindow())).isSameAs(view);
    press(KeyCode.ESCAPE);
    await("the console", () -> isThere("heal-all") && !view.isShowing());
  }

  @Test
  void fullScreenStaysOverChangeOfCluster() throws Exception {
    present(false);
    Scene scene = onFx(() -> stage().getScene());
    AtomicBoolean hasLeft = new AtomicBoolean();
    onFx(() -> stage().fullScreenProperty().subscribe((_, _) -> hasLeft.set(true)));

    press(KeyCode.N);

    await("part 2", () -> textOf("caption-title").equals("Two") && stage().isFullScreen());
    assertThat(onFx(() -> stage().getScene())).isSameAs(scene);
    assertThat(hasLeft).isFalse();
  }

  @Test
  void earlierClusterLeavesNothingOnScene() throws Exception {
    present(false);
    press(KeyCode.L);
    press(KeyCode.N);
    await("part 2", () -> textOf("caption-title").equals("Two") && !isThere("title-card"));
    assertThat(onFx(() -> find("caption").getScene().getRoot().getCursor())).isNull();
    assertThat(onFx(() -> stage().getScene().getCursor())).isNull();

    // A second listener would switch it back.
    press(KeyCode.F11);

    await("a window", () -> !stage().isFullScreen());
    press(KeyCode.ESCAPE);
    await("the chooser", () -> isThere("present-resume"));
    click("present-cancel");
    await("the console", () -> isThere("heal-all"));
    assertThat(onFx(() -> stage().getScene().getRoot().getLayoutBounds().getWidth()))
        .isEqualTo(stage().getScene().getWidth());
  }

  @Test
  void keyWorksWhileNoNodeHasFocus() throws Exception {
    present(true);

    onFx(() -> {
      Event.fireEvent(
          stage().getScene(),
          new KeyEvent(KeyEvent.KEY_TYPED, "b", "", KeyCode.UNDEFINED, false, false, false, false));
      return null;
    });

    await("black", () -> isThere("black-stage"));
  }

  @Test
  void boothHasNoView() throws Exception {
    present(true);

    press(KeyCode.M);

    await("why not", () -> textOf("message").contains("advance yourself"));
    assertThat(isThere("speaker-view")).isFalse();
  }
}
