package io.lifeboat.console.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.engine.ShellEnvironment;
import io.lifeboat.console.application.http.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
class ShellStartupTest {
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "bash, .bashrc, echo \"$PS1\"",
    "zsh, .zshrc, echo \"$PS1\"",
    "dash, .shrc, echo \"$PS1\"",
    "fish, .config/fish/config.fish, fish_prompt"
  })
  void environmentOutlastsUsersStartupFile(String shell, String file, String showPrompt)
      throws Exception {
    Programs.assumeInstalled(shell);
    Programs.assumeInstalled("setsid");
    Files.createDirectories(home.resolve(file).getParent());
    Files.writeString(
        home.resolve(file),
        "export PATH=/usr/bin:/bin OWN=read TOOL_HOST=real ENDPOINTS=real no_proxy=own.example\n");
    Path folder = Files.createDirectory(home.resolve("Ada's $folder"));
    ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                home.toString(),
                "SHELL",
                shell,
                "TOOL_USER",
                "ada",
                "ENV",
                home + "/.shrc"));
    ShellEnvironment environment =
        new ShellEnvironment(
            Map.of("ENDPOINTS", "a b"), List.of("TOOL_"), List.of(folder), List.of());

    new ShellStartup(Files.createDirectory(home.resolve("start up")), environment, "(drill)")
        .configure(builder, true);
    // An interactive shell would take over the terminal in which the tests run.
    builder.command().addFirst("setsid");
    builder.command().addAll(shell.equals("fish") ? List.of() : List.of("-i"));
    Path input = Files.writeString(home.resolve("input"), "env\n" + showPrompt + "\n");
    Process process = builder.redirectInput(input.toFile()).start();

    assertThat(process.inputReader().readAllAsString())
        .contains("OWN=read", "ENDPOINTS=a b", "PATH=" + folder + ":/usr/bin", "(drill) ")
        .containsPattern("no_proxy=127.0.0.1,own.example")
        .doesNotContain("TOOL_", "(drill) (drill)");
  }

  /** A shell that gets its commands on standard input reads no startup file. */
  @Test
  void everyShellInheritsNoProxyForTheNodes() throws Exception {
    ProcessBuilder builder = new ProcessBuilder();
    builder.environment().put("no_proxy", "own.example");

    new ShellStartup(
            home, new ShellEnvironment(Map.of(), List.of(), List.of(), List.of()), "(drill)")
        .configure(builder, false);

    assertThat(builder.environment()).containsEntry("no_proxy", "own.example,127.0.0.1");
  }
}
