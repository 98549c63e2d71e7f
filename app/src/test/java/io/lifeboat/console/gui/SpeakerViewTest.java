package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.Parent;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The speaker's window next to a stage on a scripted cluster. */
class SpeakerViewTest extends GuiTest {
  private static final Area LAPTOP = new Area(0, 0, 900, 640);
  private static final Area PROJECTOR = new Area(900, 0, 1020, 700);
  private static final String TALK =
      """
      {"title": "A short talk", "parts": [
        {"say": "All is well.", "chapter": "Calm", "notes": {"en": "Smile.", "zh": "微笑。"}},
        {"say": "{lost} is gone.", "chapter": "Storm", "do": [{"do": "kill", "target": "leader"}]},
        {"say": "This cannot work.", "do": [{"do": "unfreeze", "target": "n9"}]}
      ], "nodes": 9}
      """;

  private final List<Demo> reopened = new CopyOnWriteArrayList<>();
  private volatile List<Area> screens = List.of(LAPTOP, PROJECTOR);
  private ScriptedCluster cluster;
  private SpeakerWindow speaker;

  private void present(Demo demo) throws Exception {
    present(demo, Duration.ZERO);
  }

  private void present(Demo demo, Duration stallAfterOpening) throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1000, 700);
    awaitLeader(NodeId.of(1));
    onFx(
        () -> {
          console()
              .window()
              .startTalk(
                  demo,
                  _ -> {},
                  reopened::add,
                  link -> speaker = new SpeakerWindow(link, () -> screens));
          Uninterruptibles.sleepUninterruptibly(stallAfterOpening);
          return null;
        });
  }

  private void presentFirstPart() throws Exception {
    present(DemoParser.parse("talk.json", TALK).from(1));
    await("part 1", () -> textOf("speaker-next").equals("[lost leader] is gone."));
    awaitStageOn(PROJECTOR);
  }

  @AfterEach
  void closeSpeaker() throws Exception {
    onFx(
        () -> {
          speaker.close();
          return null;
        });
  }

  private Window view() {
    return speaker.shown().orElseThrow();
  }

  private void awaitStageOn(Area screen) {
    await("the stage on its screen", () -> stage().isFullScreen());
    // The headless platform has one screen, which a full-screen stage would cover.
    press(KeyCode.F11);
    await("the stage's place", () -> !stage().isFullScreen() && stage().getX() == screen.x());
  }

  private void plug(Area... next) throws Exception {
    screens = List.of(next);
    onFx(
        () -> {
          speaker.onScreensChanged();
          return null;
        });
  }

  @Test
  void showsNextClickFromTitleToClosingCard() throws Exception {
    present(DemoParser.parse("talk.json", TALK));
    await("the first caption", () -> textOf("speaker-next").equals("All is well."));
    assertThat(textOf("speaker-title")).isEqualTo("A short talk");
    assertThat(textOf("speaker-clock")).isEqualTo("0:00");
    assertThat(find("speaker-kill-leader").isDisabled()).isTrue();
    awaitStageOn(PROJECTOR);

    press(KeyCode.PAGE_DOWN);
    await("its steps", () -> textOf("speaker-next-detail").equals("Steps: kill the leader."));
    assertThat(textOf("speaker-place")).isEqualTo("part 1 of 3");
    assertThat(textOf("speaker-notes")).isEqualTo("Smile.");
    await("the clock", () -> !textOf("speaker-clock").equals("0:00"));
    press(KeyCode.PAGE_DOWN);
    await("part 2", () -> textOf("speaker-place").equals("part 2 of 3"));
    press(KeyCode.PAGE_DOWN);
    await("the reason", () -> textOf("speaker-problem").startsWith("“unfreeze n9” failed"));
    assertThat(textOf("speaker-next")).isEqualTo("The closing card");
    shot("speaker-problem");
    press(KeyCode.PAGE_UP);
    await("no repetition", () -> textOf("speaker-next-detail").contains("not repeated"));

    click("speaker-section-3");
    await("the end", () -> isThere("closing-card") && textOf("speaker-next").contains("over"));
  }

  @Test
  void stageReachesProjectorAfterLongFrame() throws Exception {
    present(DemoParser.parse("talk.json", TALK), Duration.ofSeconds(1));

    awaitStageOn(PROJECTOR);
  }

  @Test
  void timedPartCountsDown() throws Exception {
    present(DemoParser.parse("talk.json", TALK).withAuto(true).from(1));

    await(
        "the time left", () -> textOf("speaker-remaining").matches("This part takes 1\\d s more"));
  }

  @Test
  void faultButtonInterruptsAndClickerReturns() throws Exception {
    presentFirstPart();

    click("speaker-kill-leader");
    await("the way back", () -> textOf("speaker-next").equals("Back to the talk"));
    await("its price", () -> textOf("speaker-next-detail").contains("part 1 on a new cluster"));
    assertThat(cluster.asked()).contains(new NemesisCommand.KillNode(NodeId.of(1), 0));
    await("the focus", () -> view().isFocused());
    press(KeyCode.PAGE_DOWN);

    await("the return", () -> textOf("speaker-next").equals("Preparing part 1…"));
  }

  @Test
  void previewAndNextClickFollowBlackStage() throws Exception {
    presentFirstPart();

    click("speaker-black");
    await("a black picture", () -> isThere("black-stage") && isPreviewBlack());
    await("the next click", () -> textOf("speaker-next").equals("Show the stage again"));
    type(".");

    await("the picture again", () -> !isThere("black-stage") && !isPreviewBlack());
  }

  @Test
  void nextClickClosesChooser() throws Exception {
    presentFirstPart();

    press(KeyCode.ESCAPE);

    await("the next click", () -> textOf("speaker-next").startsWith("Close the chooser"));
  }

  @Test
  void hintStaysOffProjector() throws Exception {
    present(DemoParser.parse("talk.json", TALK));
    await("the title", () -> textOf("speaker-next").equals("All is well."));

    press(KeyCode.X);

    await("the hint", () -> textOf("speaker-message").contains("while a part is shown"));
    assertThat(isThere("message")).isFalse();
  }

  private boolean isPreviewBlack() {
    Image image =
        ((ImageView) ((Parent) find("speaker-preview")).getChildrenUnmodifiable().getFirst())
            .getImage();
    return image != null && image.getPixelReader().getArgb(9, 9) == 0xff000000;
  }

  @Test
  void chapterButtonJumps() throws Exception {
    presentFirstPart();

    click("speaker-section-2");

    assertThat(reopened).singleElement().extracting(it -> it.start().part()).isEqualTo(2);
  }

  @Test
  void screensAreSwappedUnpluggedAndPluggedIn() throws Exception {
    presentFirstPart();
    Window view = onFx(this::view);

    press(KeyCode.F);
    await("the view on the other screen", () -> view.getX() == PROJECTOR.x());
    awaitStageOn(LAPTOP);
    plug(LAPTOP);
    await("two windows", () -> view.isShowing() && view.getX() == 0 && !stage().isFullScreen());
    press(KeyCode.F);
    await("why not", () -> textOf("speaker-message").contains("second screen"));
    press(KeyCode.M);
    await("only the stage", () -> !view.isShowing() && stage().isFullScreen());
    plug(LAPTOP, PROJECTOR);

    await("the view again", () -> view.isShowing() && view.getX() == PROJECTOR.x());
    assertThat(textOf("speaker-place")).isEqualTo("part 1 of 3");
  }

  @Test
  void savedPictureIsReportedOnlyToSpeaker() throws Exception {
    presentFirstPart();
    files.next = folder.resolve("slide.png");

    click("speaker-save");

    await("the message", () -> isThere("speaker-message"));
    shot("speaker-saved");
    assertThat(files.next).isNotEmptyFile();
    assertThat(isThere("message")).isFalse();
  }

  @Test
  void longNotesScrollByKey() throws Exception {
    present(DemoParser.parse("talk.json", TALK.replace("Smile.", "Smile.\\n".repeat(40))).from(1));
    await("the notes", () -> textOf("speaker-notes").startsWith("Smile."));
    awaitStageOn(PROJECTOR);
    click("speaker-clock");
    double top = onFx(() -> at("speaker-notes", 0, 0).getY());

    press(KeyCode.END);
    await("their end", () -> at("speaker-notes", 0, 0).getY() < top);
    press(KeyCode.HOME);
    await("their start", () -> at("speaker-notes", 0, 0).getY() == top);
  }

  @ParameterizedTest
  @CsvSource({"900, 640", "1280, 640"})
  void clipsNothingInEitherLanguage(int width, int height) throws Exception {
    screens = List.of(new Area(0, 0, width, height), new Area(width, 0, 1000, 640));
    present(BuiltInDemos.load("three-mechanisms").from(1));
    await("part 1", () -> isThere("speaker-next") && !find("speaker-heal").isDisabled());
    theme(Theme.DARK_CONTRAST);

    for (Language language : Language.values()) {
      language(language);
      await(
          "the language",
          () -> textOf("speaker-save").equals(console().i18n().text(SpeakerMsg.SAVE_PICTURE)));
      awaitFrames();
      shot("speaker-" + width + "-" + language);
      assertThat(onFx(() -> Clipping.in(view().getScene()))).as(language.name()).isEmpty();
    }
  }
}
