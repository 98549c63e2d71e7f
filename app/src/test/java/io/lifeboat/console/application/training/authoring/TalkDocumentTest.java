package io.lifeboat.console.application.training.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TalkDocumentTest {
  private static final String TALK =
      """
      {"title": "T", "parts": [
        {"say": {"en": "One", "zh": "一"}},
        {"say": "Two", "chapter": "Storm", "do": [{"do": "kill", "target": "leader"}]},
      ]}
      """;

  @TempDir Path folder;

  private TalkDocument open(String text) throws IOException {
    return new TalkDocument(
        Files.writeString(Files.createDirectories(folder.resolve("talk")).resolve("t.json"), text));
  }

  private static List<String> captions(TalkDocument document) {
    return new TalkDocument(document.file())
        .demo().orElseThrow().parts().stream().map(part -> part.say().english()).toList();
  }

  private static String words(Optional<Text> text) {
    return Messages.strict(Language.ENGLISH).format(text.orElseThrow());
  }

  private static Path picture(Path file, int width, String format) throws IOException {
    ImageIO.write(new BufferedImage(width, 2, BufferedImage.TYPE_INT_RGB), format, file.toFile());
    return file;
  }

  @Test
  void changesAreSavedAndCanBeUndone() throws IOException {
    TalkDocument document = open("\uFEFF" + TALK.replace("\n", "\r\n"));

    assertThat(document.hasComments()).isFalse();
    assertThat(document.change(talk -> talk.addQuestion(2, "What \"if\"?"))).isEmpty();
    assertThat(document.demo().orElseThrow().chapters().keySet()).containsExactly(2);
    assertThat(document.change(talk -> talk.setCaption(1, "Uno", Language.ENGLISH))).isEmpty();
    assertThat(document.demo().orElseThrow().part(1).say().chinese()).isEqualTo("一");
    assertThat(document.change(talk -> talk.move(1, 3))).isEmpty();
    assertThat(document.change(talk -> talk.delete(1))).isEmpty();

    assertThat(captions(document)).containsExactly("Two", "Uno");
    assertThat(document.demo().orElseThrow().chapters().keySet()).containsExactly(1);
    assertThat(document.undo()).isEmpty();
    assertThat(captions(document)).containsExactly("What \"if\"?", "Two", "Uno");
  }

  @Test
  void editMadeElsewhereIsNeverOverwritten() throws IOException {
    TalkDocument document = open(TALK);
    assertThat(document.change(talk -> talk.addSlide(1, "S"))).isEmpty();
    Files.writeString(document.file(), TALK.replace("Two", "Outside"));

    assertThat(words(document.change(talk -> talk.delete(1)))).contains("changed elsewhere");

    assertThat(document.canUndo()).isFalse();
    assertThat(captions(document)).containsExactly("One", "Outside");
  }

  @Test
  void invalidChangeLeavesTheFile() throws IOException {
    TalkDocument document = open("// mine\n" + TALK);

    assertThat(words(document.change(talk -> talk.setCaption(1, "{nothing}", Language.ENGLISH))))
        .startsWith("Not saved")
        .contains("{nothing}");

    assertThat(document.file()).content().startsWith("// mine");
    assertThat(document.hasComments()).isTrue();
  }

  @Test
  void shippedDemonstrationIsAppendedOnlyToItsKindOfCluster() throws IOException {
    TalkDocument document = open(TALK.replace("\"T\",", "\"T\", \"tolerance\": \"low\","));

    assertThat(words(document.append("paxos"))).contains("is written for");
    assertThat(document.append("doing-less-on-purpose")).isEmpty();

    Demo.Part first = document.demo().orElseThrow().part(3);
    assertThat(first.chapter()).isNotNull();
    assertThat(first.heals()).isTrue();
    assertThat(first.steps().getFirst().word()).isEqualTo("set-tolerance");
  }

  @Test
  void pictureIsCopiedWithoutReplacingAnother() throws IOException {
    TalkDocument document = open(TALK);
    picture(document.file().resolveSibling("map.jpg"), 3, "jpeg");

    assertThat(document.addPicture(1, picture(folder.resolve("map.jpg"), 40, "jpeg"))).isEmpty();

    assertThat(Objects.requireNonNull(document.demo().orElseThrow().part(1).slide()).picture())
        .isEqualTo("2-map.jpg");
    assertThat(document.problem()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "../outside.png, outside the talk",
    "link.png, outside the talk",
    "wide.png, too large",
    "moving.png, no PNG or JPEG",
    "missing.png, cannot be read"
  })
  @DisabledOnOs(OS.WINDOWS)
  void pictureIsRefusedWithTheReason(String name, String reason) throws IOException {
    Path file = open(TALK).file();
    Files.createSymbolicLink(
        file.resolveSibling("link.png"), picture(folder.resolve("outside.png"), 2, "png"));
    picture(file.resolveSibling("wide.png"), 5_001, "png");
    picture(file.resolveSibling("moving.png"), 2, "gif");

    TalkDocument document =
        open(TALK.replace("\"Two\",", "\"Two\", \"slide\": {\"picture\": \"" + name + "\"},"));

    assertThat(words(document.problem())).startsWith("Part 2: ").contains(reason);
  }

  @Test
  void libraryListsItsOwnTalksAndThoseOpenedElsewhere() throws IOException {
    TalkLibrary library = new TalkLibrary(folder);
    Path elsewhere = open(TALK).file();

    library.remember(elsewhere);
    library.remember(elsewhere);

    assertThat(List.of(library.addCopy("paxos"), library.addCopy("paxos"), elsewhere))
        .containsExactlyInAnyOrderElementsOf(library.files())
        .map(TalkLibrary::nameOf)
        .containsExactly("paxos-1", "paxos-2", "t");
  }
}
