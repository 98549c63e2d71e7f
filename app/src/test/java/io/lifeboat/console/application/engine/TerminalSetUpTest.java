package io.lifeboat.console.application.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TerminalSetUpTest {
  private static String line(String folder, String searchPath, boolean isPosix) {
    return TerminalSetUp.onPath(TerminalSetUp.loadCommand(isPosix), folder, searchPath, isPosix);
  }

  @Test
  void extendsThePathOnlyIfItLacksTheProgram() {
    assertThat(line("/opt/lb", "/bin:/opt/lb", true)).isEqualTo("eval \"$(lifeboat env --plain)\"");
    assertThat(line("/home/o'b/my lb", "/bin", true))
        .isEqualTo("PATH='/home/o'\\''b/my lb':$PATH; eval \"$(lifeboat env --plain)\"");
    assertThat(line("C:\\o'b", "C:\\Windows", false))
        .isEqualTo("$env:PATH = 'C:\\o''b;' + $env:PATH; lifeboat env --plain | Invoke-Expression");
  }
}
