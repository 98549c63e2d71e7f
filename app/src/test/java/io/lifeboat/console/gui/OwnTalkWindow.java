package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.training.authoring.TalkLibrary;
import io.lifeboat.console.application.training.authoring.TalkRecording;
import io.lifeboat.console.application.training.authoring.TalkStudio;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A window on a real cluster, in which a speaker makes talks. */
@Timeout(300)
abstract class OwnTalkWindow extends GuiTest {
  final List<Demo> presented = new CopyOnWriteArrayList<>();
  TalkStudio studio;

  @BeforeEach
  void openConsole() throws Exception {
    studio = new TalkStudio(new TalkLibrary(folder), EmbeddedCluster::new);
    setup =
        new WindowSetup(
            new WindowRole.Operator(
                null, new WindowRole.OtherClusters(_ -> {}, presented::add, null)),
            null,
            null,
            studio);
    open(
        new EmbeddedCluster(
            ClusterConfig.defaults(7)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withPolicy(DemoParser.policy())
                .withAccess(Access.FULL)),
        1280,
        640);
    await(
        "a healthy cluster",
        () -> state().service().leaderReady() && TalkRecording.findObstacle(state()).isEmpty());
  }

  @AfterEach
  void closeStudio() {
    studio.close();
  }

  void openChooser() {
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the chooser", () -> isThere("stage-chooser"));
  }

  void fill(String id, String text) throws Exception {
    onFx(() -> {
      ((TextInputControl) find(id)).setText(text);
      return true;
    });
  }

  Path diagram() throws IOException {
    BufferedImage image = new BufferedImage(800, 400, BufferedImage.TYPE_INT_RGB);
    IntStream.range(0, 800 * 400)
        .forEach(i -> image.setRGB(i % 800, i / 800, i % 800 / 100 * 0x102030));
    ImageIO.write(image, "png", folder.resolve("diagram.png").toFile());
    return folder.resolve("diagram.png");
  }

  /** Gives the talk on this window's cluster. */
  void give(Demo talk) throws Exception {
    onFx(() -> {
      console().window().startDemo(talk.from(1), _ -> {}, presented::add);
      return true;
    });
  }
}
