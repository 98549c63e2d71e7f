package io.lifeboat.console.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellQuoterTest {

  @Test
  void leavesPlainPathsUnquoted() {
    assertThat(ShellQuoter.quote("/data/救生艇-1.json", false)).isEqualTo("/data/救生艇-1.json");
    assertThat(ShellQuoter.quote("C:\\data\\run_1", true)).isEqualTo("C:\\data\\run_1");
  }

  @Test
  void quotesSpacesAndShellMetacharacters() {
    assertThat(ShellQuoter.quote("new dir", false)).isEqualTo("'new dir'");
    assertThat(ShellQuoter.quote("$HOME(1)", false)).isEqualTo("'$HOME(1)'");
    assertThat(ShellQuoter.quote("a\\b", false)).isEqualTo("'a\\b'");
    assertThat(ShellQuoter.quote("Ann's", false)).isEqualTo("'Ann'\\''s'");
    assertThat(ShellQuoter.quote("C:\\R&D (1)", true)).isEqualTo("\"C:\\R&D (1)\"");
  }
}
