package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.replay.RecordedRuns;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.bootstrap.RecordingWindows;
import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** Save picture, from the console, the stage and a recording. */
class SavePictureTest extends GuiTest {
  private void openConsole() throws Exception {
    open(new ScriptedCluster(5, true), 1100, 760);
    awaitLeader(NodeId.of(1));
    awaitFrames();
  }

  private BufferedImage save(String name, Runnable how) throws Exception {
    files.next = folder.resolve(name + ".png");
    how.run();
    await("the message", () -> textOf("message").equals("Saved the picture as " + name + ".png."));
    if (Boolean.getBoolean("screenshots")) {
      Path shots = Files.createDirectories(Path.of("target", "screenshots"));
      Files.copy(files.next, shots.resolve(name + ".png"), StandardCopyOption.REPLACE_EXISTING);
    }
    BufferedImage image = ImageIO.read(files.next.toFile());
    assertThat(List.of(image.getWidth(), image.getHeight())).containsExactly(1920, 1080);
    return image;
  }

  private void pressKey() {
    press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.S);
  }

  /** The width of the leader's disc divided by its height. */
  private double leaderRoundness(BufferedImage image) {
    int colour =
        0xff000000
            | Integer.parseInt(
                console().appearance().theme().palette().leader().toString().substring(2, 8), 16);
    long width =
        IntStream.range(0, 1400)
            .filter(x ->
                IntStream.range(0, 1080).filter(y -> image.getRGB(x, y) == colour).count() > 30)
            .count();
    long height =
        IntStream.range(0, 1080)
            .filter(y ->
                IntStream.range(0, 1400).filter(x -> image.getRGB(x, y) == colour).count() > 30)
            .count();
    return (double) width / height;
  }

  @Test
  void consoleIsAsBeforeAfterwards() throws Exception {
    openConsole();
    focus("show-data");
    Callable<List<Object>> layout =
        () ->
            List.of(
                find("overview").localToScene(find("overview").getLayoutBounds()),
                find("side").getLayoutBounds(),
                stage().getScene().getFocusOwner());
    List<Object> before = onFx(layout);

    save("saved-console", this::pressKey);

    awaitFrames();
    assertThat(onFx(layout)).isEqualTo(before);
    assertThat(files.suggested).matches("lifeboat-\\d{8}-\\d{6}\\.png");
  }

  @Test
  void smallStageIsLaidOutAgainAndNotStretched() throws Exception {
    openConsole();
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> isThere("stage-logs") && stage().isFullScreen());
    press(KeyCode.F11);
    await("a window", () -> stage().getWidth() == 1100);
    press(KeyCode.B);

    BufferedImage image = save("saved-stage", this::pressKey);

    assertThat(leaderRoundness(image)).isBetween(0.85, 1.15);
    assertThat(image.getRGB(1900, 1070)).as("the caption's bar").isEqualTo(image.getRGB(20, 1070));
    assertThat(IntStream.range(1020, 1070).map(y -> image.getRGB(60, y)).distinct())
        .as("no line of keys")
        .hasSize(1);
    assertThat(onFx(() -> find("caption-line").getOpacity())).isEqualTo(1);
    assertThat(isThere("black-stage")).isTrue();
    for (String picture : List.of("stage-replicas", "stage-traffic")) {
      press(KeyCode.TAB);
      await(picture, () -> isThere(picture));
      save("saved-" + picture, this::pressKey);
    }
  }

  @Test
  void paletteSaves() throws Exception {
    openConsole();
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("Save picture");

    save("saved-by-palette", () -> press(KeyCode.ENTER));
  }

  @Test
  void recordingSaves() throws Exception {
    Path file = RecordedRuns.write(folder.resolve("night.lifeboat"), RecordedRuns.killed(60));
    RecordingWindows windows =
        onFx(() ->
            new RecordingWindows(
                new Recordings(folder), files, () -> null, (_, _) -> {}, () -> {}));
    onFx(() -> {
      windows.open(file, Preferences.defaults(Locale.ENGLISH));
      return null;
    });
    try {
      await("the recording", () -> isThere("replay-bar") && isThere("node-n1"));

      save("saved-recording", this::pressKey);
    } finally {
      onFx(() -> {
        windows.close();
        return null;
      });
    }
  }

  @Test
  void cancelledDialogWritesNothingAndFailureIsExplained() throws Exception {
    openConsole();
    pressKey();
    await("the dialog", () -> files.asked == 1);
    assertThat(isThere("message")).isFalse();

    files.next = folder.resolve("missing").resolve("slide.png");
    pressKey();

    await("why not", () -> textOf("message").startsWith("The picture was not saved as slide.png"));
    assertThat(folder.resolve("missing")).doesNotExist();
  }
}
