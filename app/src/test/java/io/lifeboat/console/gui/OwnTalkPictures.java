package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.authoring.TalkDocument;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The making of a talk in windows of each size, for a person to look at. */
class OwnTalkPictures extends OwnTalkWindow {
  @Test
  void capturesEditorAndSlides() throws Exception {
    Path file = studio.library().addCopy("a-leader-dies");
    TalkDocument document = new TalkDocument(file);
    assertThat(document.addPicture(1, diagram())).isEmpty();
    assertThat(
            document.change(talk -> {
              talk.addSlide(1, "What we promise");
              talk.setSlideWords(
                  1,
                  """
                  What we promise
                  No ticket is sold twice
                  Any one site may burn down
                  Fan mail can wait
                  """,
                  Language.ENGLISH);
            }))
        .isEmpty();
    openChooser();
    shot("talk-chooser-1280x640");
    click("present-own-a-leader-dies-1-edit");
    await(
        "the rehearsal",
        Duration.ofMinutes(2),
        () -> !textOf("talk-rehearsal").startsWith("Rehearsing"));
    shot("talk-editor-1280x640");
    click("talk-close");
    openChooser();
    click("present-record");
    press(KeyCode.F11);
    size(1280, 640);
    shot("talk-recording-1280x640");
    type("e");
    click("talk-close");
    give(document.demo().orElseThrow());
    await("the slide", () -> isThere("slide-title"));
    size(1440, 900);
    shot("talk-slide-1440x900");
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("the picture", () -> isThere("slide-picture"));
    shot("talk-picture-1440x900");
    onFx(() -> {
      console().i18n().switchLanguage();
      return true;
    });
    theme(Theme.DARK);
    size(1920, 1080);
    type("e");
    await("the editor", () -> isThere("talk-editor"));
    shot("talk-editor-zh-dark-1920x1080");
  }
}
