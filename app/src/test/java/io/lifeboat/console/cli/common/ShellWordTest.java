package io.lifeboat.console.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellWordTest {

  @Test
  void leavesPlainPathsUnquoted() {
    assertThat(ShellWord.of("/data/救生艇-1.json", false)).isEqualTo("/data/救生艇-1.json");
    assertThat(ShellWord.of("C:\\data\\run_1", true)).isEqualTo("C:\\data\\run_1");
  }

  @Test
  void quotesSpacesAndShellMetacharacters() {
    assertThat(ShellWord.of("new dir", false)).isEqualTo("'new dir'");
    assertThat(ShellWord.of("$HOME(1)", false)).isEqualTo("'$HOME(1)'");
    assertThat(ShellWord.of("a\\b", false)).isEqualTo("'a\\b'");
    assertThat(ShellWord.of("Ann's", false)).isEqualTo("'Ann'\\''s'");
    assertThat(ShellWord.of("C:\\R&D (1)", true)).isEqualTo("\"C:\\R&D (1)\"");
  }
}
