package io.lifeboat.console.application.training.glossary;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrimerTest {
  @ParameterizedTest
  @CsvSource({"ENGLISH,raft-primer.md", "CHINESE,raft-primer.zh.md"})
  void hasAllWordsOfManualsPageAndNoMarkup(Language language, String file) throws IOException {
    StringBuilder shown = new StringBuilder();
    for (Primer.Section section : Primer.of(language).sections()) {
      shown.append(section.title());
      for (Primer.Block block : section.blocks()) {
        switch (block) {
          case Primer.Figure figure -> shown.append(figure.description()).append(figure.caption());
          case Primer.Paragraph text -> text.spans().forEach(span -> shown.append(span.text()));
        }
      }
    }

    String page = Files.readString(Path.of("../docs/teaching", file));
    assertThat(lettersOf(shown.toString())).isEqualTo(lettersOf(page.replaceAll("]\\(.*?\\)", "")));
    assertThat(shown.toString()).doesNotContain("*", "#", "[", "`", "|", "\n");
  }

  private static String lettersOf(String text) {
    return text.replaceAll("[^\\p{L}\\p{N}]", "");
  }

  @ParameterizedTest
  @CsvSource({
    "1,ELECTION,election",
    "2,REPLICATION,logs",
    "3,QUORUM,majorities",
    "4,PARTITION,partition"
  })
  void sectionsAreWhereTheirSubjectsExpectThem(int number, Subject subject, String pictured) {
    assertThat(Subject.ofSection(number)).contains(subject);
    for (Language language : Language.values()) {
      assertThat(Primer.of(language).sections().get(number).blocks())
          .anyMatch(block -> block instanceof Primer.Figure it && it.svg().contains(pictured));
    }
  }
}
