package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompletionCommandTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"/bin/bash", "/bin/zsh"})
  void shellCompletesCommandsOptionsAndValues(String shell) throws Exception {
    assumeTrue(Files.isExecutable(Path.of(shell)), "no " + shell);
    // zsh calls such functions as sh would, and filters their answers itself.
    String trials =
        """
        try() (
          [ -z "$ZSH_VERSION" ] || emulate ksh
          COMP_WORDS=(./lifeboat "$@") COMP_CWORD=$# COMP_LINE="./lifeboat $*"
          _complete_lifeboat
          printf '%s\\n' "${COMPREPLY[@]}" | tr -d "'" | grep -e "^${COMP_WORDS[$#]}"
        )
        try resto; try rela; try backup v; try run --qu; try run --engine a; try run stea
        """;
    Path script =
        Files.writeString(
            directory.resolve("script"),
            "compdef() { :; }\n" + CommandRun.outputOf("completion") + trials);
    Process process =
        new ProcessBuilder(shell, script.toString()).redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
        .containsExactly("restore", "verify", "--quiet", "atomix", "steady");
  }

  @Test
  void scriptKeepsFileNamesAndTheShellsSettings() {
    assertThat(CommandRun.outputOf("completion", "zsh"))
        .contains("-o default lifeboat")
        .doesNotContain("+o default", "setopt");
  }

  @Test
  void otherShellIsRefused() {
    assertThat(CommandRun.of("completion", "fish").output()).contains("must be bash or zsh");
  }
}
