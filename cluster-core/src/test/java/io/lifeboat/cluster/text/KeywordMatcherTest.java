package io.lifeboat.cluster.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeywordMatcherTest {
  private static final List<String> KNOWN = List.of("leader", "leader-loss", "n1");

  @ParameterizedTest
  @ValueSource(strings = {"leader-loss", "Leader-Loss", " leader loss ", "LEADER_LOSS"})
  void matchesWordRegardlessOfTypingStyle(String typed) {
    assertThat(KeywordMatcher.find(typed, KNOWN)).contains("leader-loss");
  }

  @Test
  void suggestsButDoesNotAutocorrectUnknownWord() {
    assertThat(KeywordMatcher.find("leeder", KNOWN)).isEmpty();
    assertThat(KeywordMatcher.nearest("leeder", KNOWN)).contains("leader");
    assertThat(KeywordMatcher.nearest("领者导丢失", List.of("领导者丢失"))).contains("领导者丢失");
    assertThat(KeywordMatcher.nearest("follower", KNOWN)).isEmpty();
    assertThat(KeywordMatcher.nearest("x".repeat(100_000), KNOWN)).isEmpty();
  }

  @Test
  void sanitizesTerminalControlCharactersInUserText() {
    assertThat(PlainLine.of("Ein Führer fällt aus, 领导者")).isEqualTo("Ein Führer fällt aus, 领导者");
    assertThat(PlainLine.of("a\u001b[2Jb\r\nc\u202Ed\u009be\u0007"))
        .isEqualTo("a\u241b[2Jb cde\u2407");
    assertThat(PlainLine.abbreviate("x".repeat(100_000))).hasSize(201).endsWith("x…");
  }
}
