package io.lifeboat.console.application.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TerminalSetUpTest {
  @Test
  void extendsThePathOnlyIfItLacksTheProgram() {
    assertThat(TerminalSetUp.line("/opt/lb", "/bin:/opt/lb", true))
        .isEqualTo("eval \"$(lifeboat env --plain)\"");
    assertThat(TerminalSetUp.line("/home/o'b/my lb", "/bin", true))
        .isEqualTo("PATH='/home/o'\\''b/my lb':$PATH; eval \"$(lifeboat env --plain)\"");
    assertThat(TerminalSetUp.line("C:\\o'b", "C:\\Windows", false))
        .isEqualTo("$env:PATH = 'C:\\o''b;' + $env:PATH; lifeboat env --plain | Invoke-Expression");
  }
}
