package io.lifeboat.console.application.training.drill.play;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillHistoryTest {
  @TempDir Path directory;

  private Path file() {
    return directory.resolve("new").resolve("drills.jsonl");
  }

  private static DrillHistory.Attempt done(String name) {
    return DrillHistory.Attempt.of(DrillRun.model().score(), false, Instant.ofEpochSecond(7), name);
  }

  @Test
  void resultsWithoutNameBelongToFirstName() throws IOException {
    DrillHistory history = new DrillHistory(file());
    for (String name : new String[] {null, "Ada L", "Bo", "ＡＤＡ  l", null}) {
      history.add(done(name));
    }
    history.claim("Bo");

    assertThat(history.load().of("ada l").done()).hasSize(4);
    assertThat(history.load().of("").done()).hasSize(4);
    assertThat(history.load().of("Bo").done()).containsExactly(done("Bo"));
    assertThat(history.load().of("Cy").done()).isEmpty();
  }

  @Test
  void savedNameOwnsResultsBeforeGivenOne() throws IOException {
    DrillHistory history = new DrillHistory(file());
    history.add(done(null));
    TraineeName saved = new TraineeName(file().resolveSibling("name.txt"));
    saved.save("Ada");

    assertThat(history.nameAtStart(saved, " Bo ")).isEqualTo("Bo");
    history.add(done("Bo"));

    assertThat(history.nameAtStart(saved, null)).isEqualTo("Ada");
    assertThat(history.load().of("Ada").done()).containsExactly(done(null));
    assertThat(history.load().of("Bo").done()).containsExactly(done("Bo"));
  }

  @Test
  void guestDoesNotGetResultsOfUserWithoutName() throws IOException {
    DrillHistory history = new DrillHistory(file());
    history.add(done(null));
    history.claim("");
    history.add(done("Guest"));

    assertThat(history.load().of("").done()).containsExactly(done(null));
    history.claim("Ada");
    assertThat(history.load().of("Guest").done()).containsExactly(done("Guest"));
  }

  @Test
  void loadsAddedEntries() throws IOException {
    DrillHistory history = new DrillHistory(file());
    assertThat(history.load().done()).isEmpty();
    history.add(done(null));
    history.add(done("  Ada  "));
    assertThat(history.load())
        .isEqualTo(new DrillHistory.LoadResult(List.of(done(null), done("Ada")), 0, "Ada"));
    assertThat(history.load().done().getFirst().percent()).isEqualTo(100);
    assertThat(history.load().done().getFirst().at()).isEqualTo("1970-01-01T00:00:07Z");
  }

  @Test
  void countsAndPreservesInvalidLines() throws IOException {
    DrillHistory history = new DrillHistory(file());
    history.add(done(null));
    String sound = Files.readString(file());
    String odd = sound.strip().replace("\"points\":70", "\"points\":71");
    Files.writeString(file(), sound + "oops\n" + odd + "\n" + sound.strip() + "tail");
    history.add(done("Ada"));
    DrillHistory.LoadResult loaded = history.load();
    assertThat(loaded.unreadable()).isEqualTo(3);
    assertThat(loaded.done()).containsExactly(done(null), done("Ada"));
    assertThat(Files.readString(file())).startsWith(sound + "oops\n" + odd + "\n");
  }

  @Test
  void readsAndAppendsToFileSavedByEditor() throws IOException {
    DrillHistory history = new DrillHistory(file());
    history.add(done("Ada"));
    String text = "\uFEFF" + Files.readString(file()).replace("\n", "\r\n");
    for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.write(file(), text.getBytes(saved));
      history.add(done("张"));
      assertThat(history.load())
          .isEqualTo(new DrillHistory.LoadResult(List.of(done("Ada"), done("张")), 0, "Ada"));
    }
  }

  @Test
  void wronglyEncodedLineDoesNotHideOthers() throws IOException {
    DrillHistory history = new DrillHistory(file());
    history.add(done("张"));
    byte[] foreign = Files.readString(file()).getBytes(Charset.forName("GB18030"));
    Files.write(file(), foreign);
    history.add(done("Ada"));

    assertThat(history.load())
        .isEqualTo(new DrillHistory.LoadResult(List.of(done("Ada")), 1, "Ada"));
    assertThat(Files.readAllBytes(file())).startsWith(foreign);
  }

  @Test
  void archivesOldEntriesAtSizeLimit() throws IOException {
    DrillHistory history = new DrillHistory(file());
    history.add(done(null));
    String line = Files.readString(file()).strip();
    Files.write(file(), Collections.nCopies(DrillHistory.MAX_LINES, line));
    history.add(done("Ada"));
    assertThat(history.load().done()).hasSize(DrillHistory.MAX_LINES / 2 + 1);
    assertThat(Files.readAllLines(file().resolveSibling("drills.jsonl.old")))
        .hasSize(DrillHistory.MAX_LINES / 2);
  }

  @Test
  void savesListsAndValidatesUserDrills() throws Exception {
    DrillFiles files = new DrillFiles(directory.resolve("own"));
    assertThat(files.all()).isEmpty();
    String text = DrillRun.text().replace("\"the-leader-dies\"", "\"mine\"");
    files.save(DrillParser.parse("mine", text), null);
    Files.writeString(directory.resolve("own").resolve("broken.json"), "{");
    assertThat(files.all()).extracting(Drill::id).containsExactly("mine");
    assertThat(DrillFiles.check(text)).isNull();
    DrillFiles.ParseError mistake = DrillFiles.check(text.replace("\"basic\"", "\"easy\""));
    assertThat(List.of(mistake.line(), mistake.column())).containsExactly(3, 12);
    assertThat(Messages.strict(Language.ENGLISH).format((Text) mistake.words()))
        .isEqualTo(
            "unknown word \"easy\" for \"grade\"; expected one of \"basic\", \"intermediate\" or"
                + " \"advanced\"");
  }
}
