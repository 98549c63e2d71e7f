package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.application.training.authoring.TalkRecording;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.incident.DemoFiles;
import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.scene.image.ImageView;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OwnTalksTest extends OwnTalkWindow {
  private Path save(String text) throws IOException {
    return studio.library().add("mine", text);
  }

  @Test
  void speakerRecordsEditsAndGivesATalk() throws Exception {
    openChooser();
    click("present-record");
    await("the recording", () -> textOf("record-talk").contains("1 part"));
    long term = state().service().term();
    type("x");
    await("a new leader", () -> state().service().term() > term && state().service().leaderReady());
    type("h");
    await(
        "the healing",
        () ->
            textOf("record-talk").contains("3 parts")
                && TalkRecording.findObstacle(state()).isEmpty());
    type("e");
    await("the editor", () -> isThere("talk-editor"));

    files.next = diagram();
    click("talk-add-picture");
    fill("talk-caption", "Our <three> sites");
    focus("talk-parts");
    press(KeyCode.DOWN);
    click("talk-question");
    await(
        "the rehearsal",
        Duration.ofMinutes(2),
        () -> textOf("talk-rehearsal").startsWith("Rehearsed"));
    click("talk-present");

    Demo talk = presented.getFirst();
    assertThat(talk.parts())
        .map(part -> part.say().english())
        .hasSize(5)
        .containsSequence(
            "Our <three> sites",
            "What will happen if we kill the leader?",
            "Now we kill the leader.");
    assertThat(talk.part(5).heals()).isTrue();
    give(talk);
    await("part 1", () -> textOf("caption-line").contains("1 of 5"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await(
        "the diagram",
        () ->
            isThere("slide-picture")
                && ((ImageView) find("slide-picture")).getImage().getWidth() == 800);
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("the ring", () -> !isThere("slide"));
  }

  @Test
  void talkOnTheStageFollowsItsFile() throws Exception {
    String text = "{\"title\": \"T\", \"parts\": [{\"say\": \"Before\"}, {\"say\": \"b\"}]}";
    Path file = save(text);
    give(DemoFiles.parse(file, text));
    await("part 1", () -> textOf("caption-title").equals("Before"));

    type("e");
    await("the editor", () -> isThere("talk-editor"));
    fill("talk-caption", "Typed");
    press(KeyCode.ESCAPE);
    await("the typed caption", () -> textOf("caption-title").equals("Typed"));
    Files.writeString(file, text.replace("Before", "Outside"));
    await("the new caption", () -> textOf("caption-title").equals("Outside"));
    assertThat(presented).as("new words need no new cluster").isEmpty();

    Files.writeString(file, text.replace("\"Before\"", "\"x\", \"heal\": true"));
    await("a new cluster", () -> presented.size() == 1);
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void editorOpensInSpeakersViewAndFits(Language language) throws Exception {
    Path file = studio.library().addCopy("a-leader-dies");
    Demo talk = new TalkDocument(file).demo().orElseThrow();
    List<Area> screens = List.of(new Area(0, 0, 900, 640), new Area(900, 0, 1020, 700));
    CompletableFuture<SpeakerWindow> speaker = new CompletableFuture<>();
    language(language);
    onFx(() -> {
      console()
          .window()
          .startTalk(
              talk.from(1),
              _ -> {},
              presented::add,
              link -> {
                speaker.complete(new SpeakerWindow(link, () -> screens));
                return speaker.resultNow();
              });
      return true;
    });
    try {
      await("the stage on its screen", () -> stage().isFullScreen());
      press(KeyCode.F11);
      await("the stage's place", () -> !stage().isFullScreen() && stage().getX() == 900);
      type("e");
      Window view = onFx(() -> speaker.resultNow().shown().orElseThrow());
      await(
          "the editor in the view",
          () -> isThere("talk-editor") && find("talk-editor").getScene().getWindow().equals(view));
      fill("talk-caption", "Typed");

      awaitFrames();
      shot("talk-editor-in-view-" + language);
      assertThat(onFx(() -> Clipping.in(view.getScene()))).isEmpty();
      press(KeyCode.ESCAPE);
      await("the typed caption", () -> textOf("caption-title").equals("Typed"));
    } finally {
      onFx(() -> {
        speaker.resultNow().close();
        return true;
      });
    }
  }

  @Test
  void commentsAreDroppedOnlyAfterAQuestion() throws Exception {
    Path file =
        save("// mine\n{\"title\": \"T\", \"parts\": [{\"say\": \"a\"}, {\"say\": \"b\"}]}");
    openChooser();
    click("present-own-mine-1-edit");

    click("talk-delete");
    click("talk-ask-cancel");
    click("talk-as-json");
    fill("talk-json", Files.readString(file).replace("\"a\"", "5"));
    await("the mistake", () -> textOf("talk-problem").startsWith("Not saved: line 2"));
    fill("talk-json", Files.readString(file).replace("\"a\"", "\"c\""));
    await("the saved text", () -> !isThere("talk-problem"));
    assertThat(file).content().contains("// mine", "\"c\"", "\"b\"");

    click("talk-as-json");
    click("talk-delete");
    click("talk-ask-confirm");
    assertThat(file).content().doesNotContain("// mine", "\"c\"");
  }

  @Test
  void shippedTalkIsCopiedAndListed() throws Exception {
    openChooser();
    click("present-paxos-copy");
    await("the editor", () -> isThere("talk-editor"));
    fill("talk-title", "My Paxos");
    click("talk-close");

    await(
        "the saved title",
        () -> new TalkDocument(studio.library().files().getFirst()).text().contains("My Paxos"));
    openChooser();
    click("present-own-paxos-1");

    assertThat(presented.getFirst().title().english()).isEqualTo("My Paxos");
  }

  @Test
  @Tag("slow")
  void exportEmbedsTheSlides() throws Exception {
    Path file =
        save(
            "{\"title\": \"T\", \"nodes\": 3, \"parts\": [{\"say\": \"a\", \"restMs\": 1000,"
                + " \"slide\": {\"title\": \"Our <b>\", \"picture\": \"diagram.png\"}}]}");
    Files.copy(diagram(), file.resolveSibling("diagram.png"));
    files.next = folder.resolve("talk.html");
    openChooser();
    click("present-own-mine-1-edit");

    click("talk-export");

    await("the progress", () -> isThere("talk-progress"));
    await("the end", Duration.ofMinutes(3), () -> !isThere("talk-progress"));
    assertThat(textOf("talk-exported")).isEqualTo("Exported to " + files.next);
    assertThat(files.next).content().contains("Our &lt;b&gt;").doesNotContain("diagram.png");
  }

  @Test
  void refusedCaptionStaysWithItsPart() throws Exception {
    String text = "{\"title\": \"T\", \"parts\": [{\"say\": \"a\"}, {\"say\": \"b\"}]}";
    Path file = save(text);
    give(DemoFiles.parse(file, text));
    await("part 1", () -> textOf("caption-title").equals("a"));
    type("e");
    await("the editor", () -> isThere("talk-editor"));
    fill("talk-caption", "{leeder}");
    click("talk-close");
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("part 2", () -> textOf("caption-title").equals("b"));

    type("e");
    await("the reason", () -> textOf("talk-problem").contains("{leeder}"));
    fill("talk-caption", "{leader}");
    await("the saved caption", () -> !isThere("talk-problem"));

    assertThat(new TalkDocument(file).demo().orElseThrow().parts())
        .map(part -> part.say().english())
        .containsExactly("{leader}", "b");
  }
}
