package io.lifeboat.console.gui;

import static javafx.scene.input.KeyEvent.KEY_PRESSED;
import static javafx.scene.input.KeyEvent.KEY_RELEASED;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.glass.ui.HeadlessFocus;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Parent;
import javafx.scene.control.TextField;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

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
    onFx(() -> {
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
    onFx(() -> {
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
    onFx(() -> {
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

    pressAfterPause(KeyCode.PAGE_DOWN);
    await("its steps", () -> textOf("speaker-next-detail").equals("Steps: kill the leader."));
    assertThat(textOf("speaker-place")).isEqualTo("part 1 of 3");
    assertThat(textOf("speaker-notes")).isEqualTo("Smile.");
    await("the clock", () -> !textOf("speaker-clock").equals("0:00"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("part 2", () -> textOf("speaker-place").equals("part 2 of 3"));
    pressAfterPause(KeyCode.PAGE_DOWN);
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
    pressAfterPause(KeyCode.PAGE_DOWN);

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

  private boolean isInView(String id) {
    return isThere(id) && find(id).getScene().getWindow().equals(view());
  }

  private void giveFocus(boolean toStage) throws Exception {
    onFx(() -> {
      HeadlessFocus.giveTo(toStage ? stage() : (Stage) view());
      return null;
    });
    await("the focus", () -> stage().isFocused() == toStage && view().isFocused() != toStage);
  }

  private void assertOnlyViewShows(String id, Language language) throws Exception {
    await(id + " in the view", () -> isInView(id));
    awaitFrames();
    shot("speaker-" + id + "-" + language);
    assertThat(onFx(() -> find("caption").isDisabled())).as("the stage is dimmed").isFalse();
    assertThat(onFx(() -> Clipping.in(view().getScene()))).as(id).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ENGLISH, true", "CHINESE, false"})
  void overlaysOpenInViewAndTakeKeysOfEitherWindow(Language language, boolean onStage)
      throws Exception {
    presentFirstPart();
    language(language);

    giveFocus(onStage);
    press(KeyCode.ESCAPE);
    assertOnlyViewShows("stage-chooser", language);
    giveFocus(onStage);
    press(KeyCode.X);
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("the chooser closed", () -> !isThere("stage-chooser"));
    assertThat(cluster.asked()).as("keys behind the chooser").isEmpty();

    type("?");
    assertOnlyViewShows("help", language);
    giveFocus(onStage);
    press(KeyCode.ESCAPE);
    await("the keys closed", () -> !isThere("help") && !isThere("stage-chooser"));

    press(KeyCode.F1);
    assertOnlyViewShows("primer", language);
    giveFocus(onStage);
    press(KeyCode.ESCAPE);
    await("the primer closed", () -> !isThere("primer") && !isThere("stage-chooser"));

    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette in the view", () -> isInView("palette"));
    shot("speaker-palette-" + language);
    giveFocus(onStage);
    press(KeyCode.X);
    press(KeyCode.M);
    await("the text", () -> ((TextField) find("palette-field")).getText().equals("xm"));
    press(KeyCode.ESCAPE);
    await("the palette closed", () -> !isThere("palette") && !isThere("stage-chooser"));
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void openChooserFollowsViewThatClosesAndOpens() throws Exception {
    presentFirstPart();
    press(KeyCode.ESCAPE);
    await("the chooser", () -> isInView("stage-chooser"));

    press(KeyCode.M);
    await(
        "the chooser on the stage",
        () ->
            speaker.shown().isEmpty() && isThere("stage-chooser") && find("caption").isDisabled());
    assertThat(onFx(() -> stage().getScene().getFocusOwner().getId())).isEqualTo("present-resume");
    press(KeyCode.M);
    await(
        "the chooser in the view", () -> speaker.shown().isPresent() && isInView("stage-chooser"));
    press(KeyCode.SPACE);

    await("the talk", () -> !isThere("stage-chooser"));
  }

  @Test
  void refusalAndQuestionBeforeDataLossStayOffProjector() throws Exception {
    presentFirstPart();

    for (KeyCode node : List.of(KeyCode.DIGIT1, KeyCode.DIGIT2, KeyCode.DIGIT3)) {
      press(node);
      press(KeyCode.K);
    }
    await("no majority", () -> console().display().latest().service().margin() < 0);
    press(KeyCode.DIGIT4);
    press(KeyCode.T);
    await("the refusal", () -> isThere("speaker-message"));
    assertThat(isThere("message")).isFalse();
    openByPalette("Recover quorum from n4");
    assertOnlyViewShows("recover-question", Language.ENGLISH);
    click("recover-confirm");

    await("the command", () -> cluster.asked().contains(new RecoverQuorum(NodeId.of(4))));
  }

  @Test
  void questionAboutWindowAndDialogsStayOffProjector() throws Exception {
    presentFirstPart();

    onFx(() -> {
      console().window().confirm(Text.of(ClassMsg.QUIT_ASK), ClassMsg.QUIT, () -> {});
      return null;
    });

    assertOnlyViewShows("window-question", Language.ENGLISH);
    assertThat(onFx(() -> console().window().dialogOwner())).isSameAs(onFx(this::view));
    press(KeyCode.ESCAPE);
    await("the talk", () -> !isThere("window-question") && !isThere("stage-chooser"));
  }

  @Test
  @DisabledOnOs(OS.MAC)
  void stageIsRaisedAgainWhenItLosesFocus() throws Exception {
    present(DemoParser.parse("talk.json", TALK).from(1));
    await("the full screen", () -> stage().isFullScreen() && stage().isAlwaysOnTop());
    List<Boolean> levels = new CopyOnWriteArrayList<>();

    giveFocus(true);
    onFx(() -> stage().alwaysOnTopProperty().subscribe((_, is) -> levels.add(is)));
    giveFocus(false);

    assertThat(levels).containsExactly(false, true);
    press(KeyCode.F11);
    await("an ordinary window", () -> !stage().isFullScreen() && !stage().isAlwaysOnTop());
    press(KeyCode.F11);
    await("the full screen again", () -> stage().isAlwaysOnTop());
    press(KeyCode.M);
    await("only the stage", () -> speaker.shown().isEmpty() && !stage().isAlwaysOnTop());
  }

  /** Sends the events at once, because a busy machine would turn a double click into two clicks. */
  private void sendForward(List<EventType<KeyEvent>> types) throws Exception {
    onFx(() -> {
      for (EventType<KeyEvent> type : types) {
        Event.fireEvent(
            view().getScene(),
            new KeyEvent(type, "", "", KeyCode.PAGE_DOWN, false, false, false, false));
        console().window().drawNow();
      }
      return null;
    });
  }

  private void assertPartStays(String caption) throws Exception {
    await(caption, () -> textOf("caption-title").equals(caption));
    Awaitility.await()
        .during(Duration.ofMillis(600))
        .until(() -> onFx(() -> textOf("caption-title").equals(caption)));
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void doubleClickAndHeldKeyGoOnePartEach(Language language) throws Exception {
    String talk =
        """
        {"title": "T", "parts": [{"say": "1"}, {"say": "2"}, {"say": "3"}, {"say": "4"}]}
        """;
    present(DemoParser.parse("talk.json", talk).from(1));
    language(language);
    assertPartStays("1");

    sendForward(List.of(KEY_PRESSED, KEY_RELEASED, KEY_PRESSED, KEY_RELEASED));
    assertPartStays("2");
    for (int repeat = 0; repeat < 15; repeat++) {
      sendForward(List.of(KEY_PRESSED));
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(100));
    }
    sendForward(List.of(KEY_RELEASED));
    assertPartStays("3");
    press(KeyCode.ESCAPE);
    await("the chooser", () -> isThere("stage-chooser"));
    sendForward(List.of(KEY_PRESSED, KEY_RELEASED, KEY_PRESSED, KEY_RELEASED));
    await("the chooser closed", () -> !isThere("stage-chooser"));
    assertPartStays("3");

    press(KeyCode.PAGE_DOWN);
    assertPartStays("4");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void textShrinksWithStageOnOneScreen(Language language) throws Exception {
    screens = List.of(new Area(0, 0, 1920, 1080));
    present(BuiltInDemos.load("three-mechanisms").from(1));
    language(language);
    await(
        "part 1",
        () -> stage().isFullScreen() && isThere("stage-replicas") && !isThere("title-card"));
    awaitFrames();
    double full = onFx(() -> find("caption").getLayoutBounds().getHeight());

    press(KeyCode.M);

    await("a small stage", () -> !stage().isFullScreen() && stage().getWidth() < 1100);
    for (String picture : List.of("stage-replicas", "stage-traffic", "stage-logs")) {
      await(picture, () -> isThere(picture));
      awaitFrames();
      awaitFrames();
      shot("small-" + picture + "-" + language);
      assertThat(onFx(() -> find("caption").getLayoutBounds().getHeight()))
          .isLessThan(0.22 * stage().getHeight());
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as(picture).isEmpty();
      press(KeyCode.TAB);
    }
    press(KeyCode.M);
    await("the full size", () -> find("caption").getLayoutBounds().getHeight() == full);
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
