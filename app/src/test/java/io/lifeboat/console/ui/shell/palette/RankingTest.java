package io.lifeboat.console.ui.shell.palette;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.search.Ranking;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A few letters find a command. */
class RankingTest {
  private static PaletteEntry entry(String name, boolean possible) {
    return new PaletteEntry(name, "", "", possible, () -> {});
  }

  private static List<String> find(String typed, PaletteEntry... entries) {
    return Ranking.of(typed, List.of(entries)).stream().map(PaletteEntry::name).toList();
  }

  @Test
  void matchesSubsequenceAndFavorsWordStarts() {
    assertThat(
            find("kn2", entry("Freeze n2", true), entry("Kill n1", true), entry("Kill n2", true)))
        .containsExactly("Kill n2");
    assertThat(find("in", entry("Point", true), entry("Isolate n1", true)))
        .containsExactly("Isolate n1", "Point");
  }

  @Test
  void ranksEnabledEntriesFirst() {
    assertThat(find("kill", entry("Kill n1", false), entry("Kill n2", true)))
        .containsExactly("Kill n2", "Kill n1");
  }

  @Test
  void ranksExactMatchFirst() {
    assertThat(
            find(
                "back up",
                entry("Back up on a schedule", true),
                entry("Scheduled backups on", true),
                entry("Back up", true)))
        .startsWith("Back up", "Back up on a schedule");
    assertThat(find("kill n1", entry("Kill n11", true), entry("Kill n1", false)))
        .as("Enter must not kill another node than the one that was typed")
        .startsWith("Kill n1");
  }

  @Test
  void ranksWordMatchAboveScatteredLetters() {
    assertThat(
            find(
                "read-only", entry("Restart each node only", true), entry("Force read-only", true)))
        .containsExactly("Force read-only");
    assertThat(
            find(
                "overload",
                entry("Move Drills to a separate window, or load", true),
                entry("End overload", false)))
        .as("even if the word's command is disabled")
        .containsExactly("End overload");
    assertThat(find("过载", entry("跳过并加载", true), entry("结束过载", false))).containsExactly("结束过载");
  }

  @Test
  void findsWordsInAnyOrder() {
    assertThat(find("n2 kill", entry("Kill n1", true), entry("Kill n2", true)))
        .containsExactly("Kill n2");
  }

  @Test
  void findsChineseNames() {
    assertThat(find("隔2", entry("隔离 n1", true), entry("隔离 n2", true))).containsExactly("隔离 n2");
  }

  @Test
  void longWordIsNotFoundInScatteredLetters() {
    assertThat(find("retries", entry("Start drill: Set priorities among several faults", true)))
        .isEmpty();
  }

  @Test
  void subjectComesAfterTypedCommandAndBeforeOthers() {
    List<String> words = List.of("snapshot", "compaction");
    PaletteEntry[] all = {
      entry("Damage the snapshot", true),
      entry("Snapshot n1", true),
      entry("Show me", true).withWords(words),
      PaletteEntry.reference("Term", "", "", words, () -> {})
    };
    assertThat(find("snapshot", all))
        .containsExactly("Snapshot n1", "Show me", "Term", "Damage the snapshot");
    assertThat(find("compa", all)).containsExactly("Show me", "Term");
    assertThat(find("what is compaction?", all)).containsExactly("Show me", "Term");
    assertThat(find("", all)).doesNotContain("Term");
  }

  @Test
  void emptyQueryListsAllInOriginalOrder() {
    assertThat(find(" ", entry("b", false), entry("a", true))).containsExactly("b", "a");
  }
}
