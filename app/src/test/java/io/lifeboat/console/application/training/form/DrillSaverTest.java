package io.lifeboat.console.application.training.form;

import static io.lifeboat.console.application.text.Language.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.RecordingToDrillConverter;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillSaverTest {
  private static final List<String> PIECES =
      List.of(
          "\"",
          "'",
          "\\",
          "\\u0041",
          "\\n",
          "\n",
          "\r\n",
          "\t",
          " ",
          "\u3000",
          "\u2028",
          "\0",
          "\uFEFF",
          "\uFFFD",
          "中文",
          "🚒",
          "👩‍🚒",
          "\uD83D",
          "{0}",
          "\", \"zh\": \"",
          "<b>",
          "=1+1",
          "../",
          "é",
          "Raft",
          "x".repeat(990));

  @TempDir Path folder;
  private final List<Drill> started = new ArrayList<>();
  private DrillSaver saver;

  @BeforeEach
  void createSaver() {
    saver =
        new DrillSaver(
            new DrillController(
                (drill, seed) -> started.add(drill),
                new DrillFiles(folder.resolve("own")),
                new DrillHistory(folder.resolve("history")),
                Runnable::run,
                Runnable::run));
  }

  private static String drill(String title, String story) {
    DrillDraft draft = new DrillDraft(RecordingToDrillConverter.template());
    draft.title().enter(title, ENGLISH);
    draft.story().enter(story, ENGLISH);
    return draft.text();
  }

  private List<String> stories() {
    return new DrillFiles(folder.resolve("own"))
        .all().stream().map(drill -> drill.story().english()).toList();
  }

  @Test
  void replacesOwnEarlierVersion() {
    saver.save(drill("Night", "first"));
    saver.save(drill("Night", "second"));
    assertThat(stories()).containsExactly("second");

    saver.onEdited();
    assertThat(saver.status()).isNull();
  }

  @Test
  void replacesAnotherDrillOnlyOnRequest() {
    saver.save(drill("Night", "first"));
    saver.open(null);
    saver.saveAndStart(drill("night!", "second"));

    assertThat(stories()).containsExactly("first");
    assertThat(started).isEmpty();
    assertThat(Messages.strict(ENGLISH).format(saver.status()))
        .isEqualTo("Not saved: your drill “Night” has the same file name.");

    saver.replace();
    assertThat(stories()).containsExactly("second");
    assertThat(started).hasSize(1);
    assertThat(saver.canReplace()).isFalse();
  }

  @Test
  void keepsFileThatChangedOnDisk() throws Exception {
    saver.save(drill("Night", "first"));
    Files.writeString(folder.resolve("own/night.drill.json"), drill("Night", "by hand"));
    saver.save(drill("Night", "second"));

    assertThat(stories()).containsExactly("by hand");
    saver.onEdited();
    assertThat(saver.canReplace()).isFalse();
  }

  @Test
  void doesNotStartWhatCouldNotBeSaved() throws Exception {
    Files.writeString(folder.resolve("own"), "a file in place of the folder");
    saver.saveAndStart(drill("Night", "first"));

    assertThat(started).isEmpty();
    assertThat(Messages.strict(ENGLISH).format(saver.status())).contains("could not be saved");
  }

  @Test
  void typedTextComesBackUnchangedOrIsRefused() throws Exception {
    int refused = 0;
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      Language language = Language.values()[random.nextInt(2)];
      DrillDraft draft = new DrillDraft(RecordingToDrillConverter.template());
      TaskDraft task = draft.tasks().getFirst();
      List<TextEntry> fields =
          List.of(
              draft.title(),
              draft.story(),
              draft.lesson(),
              task.cue(),
              task.met(),
              task.notMet(),
              task.addHint().text());
      List<String> typed = fields.stream().map(field -> randomText(random)).toList();
      for (int i = 0; i < fields.size(); i++) {
        fields.get(i).enter(typed.get(i), language);
      }
      if (draft.refusalReason() != null) {
        refused++;
        assertThat(fields).as("seed %d", seed).anyMatch(field -> field.mistake() != null);
        continue;
      }
      saver.saveAndStart(draft.text());
      saver.replace();
      Drill read =
          DrillParser.load(folder.resolve("own/" + started.removeLast().id() + ".drill.json"));
      DrillTask first = read.tasks().getFirst();
      assertThat(
              List.of(
                  read.title(),
                  read.story(),
                  read.rule().words(),
                  first.cue().words(),
                  first.met(),
                  first.notMet(),
                  first.hints().getFirst().words()))
          .as("seed %d", seed)
          .isEqualTo(typed.stream().map(text -> new BilingualText(text, text)).toList());
    }
    assertThat(refused).isBetween(20, 160);
  }

  private static String randomText(Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(1, 6), 0, PIECES.size()).forEach(i -> text.append(PIECES.get(i)));
    return text.toString();
  }
}
