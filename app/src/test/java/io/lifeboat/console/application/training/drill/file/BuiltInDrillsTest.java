package io.lifeboat.console.application.training.drill.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class BuiltInDrillsTest {
  static final List<String> NAMES = BuiltInDrills.NAMES;

  @Test
  void shipsAtLeastTwelveDrillsInThreeGrades() {
    assertThat(NAMES).hasSizeGreaterThanOrEqualTo(12).doesNotHaveDuplicates();
    assertThat(
            NAMES.stream().map(BuiltInDrills::load).map(Drill::grade).collect(Collectors.toSet()))
        .containsExactlyInAnyOrder(Difficulty.values());
    List<Difficulty> grades = NAMES.stream().map(name -> BuiltInDrills.load(name).grade()).toList();
    assertThat(grades).as("in the order they are best met in").isSorted();
  }

  @ParameterizedTest
  @FieldSource("NAMES")
  void drillIsValidAndMatchesFileName(String name) {
    Drill drill = BuiltInDrills.load(name);
    assertThat(drill.id()).isEqualTo(name);
    assertThat(DrillCluster.config(drill, 1)).isPresent();
    assertThat(drill.totalPoints()).isGreaterThanOrEqualTo(50);
    assertThat(drill.tasks())
        .as("data is never to be put at risk, and what breaks is to be named")
        .anyMatch(task -> task.standard() instanceof Standard.KeepData)
        .anyMatch(task -> task.standard() instanceof Standard.Diagnose);
  }

  @ParameterizedTest
  @FieldSource("NAMES")
  void everyPhraseHasEnglishAndChineseText(String name) {
    for (BilingualText phrase : phrases(BuiltInDrills.load(name))) {
      assertThat(phrase.in(Language.CHINESE).codePoints())
          .as(phrase.english())
          .anyMatch(point -> Character.UnicodeScript.of(point) == Character.UnicodeScript.HAN);
      assertThat(phrase.in(Language.ENGLISH).codePoints())
          .as(phrase.english())
          .noneMatch(point -> Character.UnicodeScript.of(point) == Character.UnicodeScript.HAN);
      assertThat(phrase.english()).doesNotContain("'", "!");
    }
  }

  /** What a trainee reads before he has named it must not name it. */
  @ParameterizedTest
  @FieldSource("NAMES")
  void storyAndCuesDoNotRevealMalfunction(String name) {
    Drill drill = BuiltInDrills.load(name);
    Set<String> kinds =
        drill.malfunctions().stream()
            .flatMap(draw -> draw.of().stream())
            .map(each -> each.kind().word())
            .collect(Collectors.toSet());
    List<BilingualText> told = new ArrayList<>(List.of(drill.story()));
    drill.tasks().forEach(task -> told.add(task.cue().words()));
    for (BilingualText phrase : told) {
      for (String kind : kinds) {
        String text = phrase.english().toLowerCase(Locale.ROOT);
        assertThat(text).doesNotContain(kind).doesNotContain(kind.replace('-', ' '));
      }
    }
  }

  /** The first drill says what it is about; from then on a title is no answer. */
  @ParameterizedTest
  @FieldSource("NAMES")
  void titlesAfterFirstDoNotRevealMalfunction(String name) {
    Drill drill = BuiltInDrills.load(name);
    String title = drill.id() + " " + drill.title().english().toLowerCase(Locale.ROOT);
    if (!name.equals(NAMES.getFirst())) {
      drill.malfunctions().stream()
          .flatMap(draw -> draw.of().stream())
          .flatMap(each -> Stream.of(each.kind().word().split("-")))
          .forEach(word -> assertThat(title).doesNotContain(word));
    }
  }

  private static List<BilingualText> phrases(Drill drill) {
    List<BilingualText> phrases =
        new ArrayList<>(List.of(drill.title(), drill.story(), drill.rule().words()));
    for (DrillTask task : drill.tasks()) {
      phrases.addAll(List.of(task.cue().words(), task.met(), task.notMet()));
      task.hints().forEach(hint -> phrases.add(hint.words()));
    }
    return phrases;
  }
}
