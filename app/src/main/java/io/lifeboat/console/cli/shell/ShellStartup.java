package io.lifeboat.console.cli.shell;

import static io.lifeboat.console.application.engine.ShellEnvironment.LOOPBACK;

import io.lifeboat.console.application.engine.ShellEnvironment;
import io.lifeboat.console.cli.common.ShellQuoter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Makes a shell read the user's startup files, and then apply the drill's environment again. Those
 * files may reset the PATH or no_proxy, or point the tools at a real cluster.
 *
 * @param folder takes the drill's own startup files
 * @param mark precedes the prompt
 */
record ShellStartup(Path folder, ShellEnvironment environment, String mark) {
  /** Sets the command and the variables. The builder's own variables name the shell. */
  void configure(ProcessBuilder builder, boolean isInteractive) throws IOException {
    Map<String, String> variables = builder.environment();
    variables
        .keySet()
        .removeIf(name -> environment.removedPrefixes().stream().anyMatch(name::startsWith));
    variables.putAll(environment.variables());
    variables.put("no_proxy", ShellEnvironment.noProxy(variables));
    // Windows spells it "Path".
    String path =
        variables.keySet().stream()
            .filter(name -> !UserShell.IS_POSIX && name.equalsIgnoreCase("PATH"))
            .findFirst()
            .orElse("PATH");
    String searchPath = variables.getOrDefault(path, "/usr/bin:/bin");
    variables.put(path, environment.pathPrefix() + searchPath);
    String shell =
        UserShell.IS_POSIX
            ? find(variables.getOrDefault("SHELL", ""), searchPath)
                .or(() -> find("bash", searchPath))
                .orElse(UserShell.SH)
            : find("pwsh.exe", searchPath).orElse("powershell.exe");
    List<String> arguments =
        switch (new File(shell).getName().replaceFirst("[-.\\d].*", "")) {
          case "bash" -> bash();
          case "zsh" -> zsh(variables);
          case "fish" -> fish();
          case "pwsh", "powershell" -> powerShell(isInteractive);
          default -> posix(variables);
        };
    builder.command(shell).command().addAll(arguments);
  }

  private static Optional<String> find(String program, String searchPath) {
    return Stream.concat(
            Stream.of(new File(program)),
            Stream.of(searchPath.split(File.pathSeparator)).map(each -> new File(each, program)))
        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
        .map(File::getPath)
        .findFirst();
  }

  private List<String> bash() throws IOException {
    return List.of(
        "--rcfile",
        write(
            "bashrc",
            "[ ! -r ~/.bashrc ] || . ~/.bashrc",
            exports(),
            markFunction(),
            "PROMPT_COMMAND=${PROMPT_COMMAND:-}$'\\n'_lifeboat_mark"));
  }

  /** The user's .zshenv may move ZDOTDIR, and /etc/zshrc may put the history into ours. */
  private List<String> zsh(Map<String, String> variables) throws IOException {
    String own = variables.put("ZDOTDIR", folder.toString());
    String ours = ShellQuoter.quote(folder.toString());
    write(
        ".zshenv",
        own == null ? "unset ZDOTDIR" : "ZDOTDIR=" + ShellQuoter.quote(own),
        "[[ ! -r ${ZDOTDIR:-$HOME}/.zshenv ]] || . \"${ZDOTDIR:-$HOME}/.zshenv\"",
        exports(),
        "[[ ! -o interactive ]] || _lifeboat_dot=${ZDOTDIR:-$HOME} ZDOTDIR=" + ours);
    write(
        ".zshrc",
        "[[ ${HISTFILE:-} != $ZDOTDIR/* ]] || HISTFILE=$_lifeboat_dot/${HISTFILE:t}",
        "ZDOTDIR=$_lifeboat_dot",
        "[[ ! -r $ZDOTDIR/.zshrc ]] || . \"$ZDOTDIR/.zshrc\"",
        exports(),
        markFunction(),
        "precmd_functions+=(_lifeboat_mark)");
    return List.of();
  }

  private List<String> posix(Map<String, String> variables) throws IOException {
    String own = "ENV=" + ShellQuoter.quote(variables.getOrDefault("ENV", ""));
    variables.put(
        "ENV",
        write(
            "shrc",
            own,
            "[ ! -r \"$ENV\" ] || . \"$ENV\"",
            exports(),
            markFunction(),
            "_lifeboat_mark"));
    return List.of();
  }

  private String exports() {
    StringJoiner lines = new StringJoiner("\n");
    lines.add("export PATH=" + ShellQuoter.quote(environment.pathPrefix()) + "\"$PATH\"");
    lines.add(
        "[ \"${no_proxy-}\" = '*' ] || export no_proxy=\""
            + LOOPBACK
            + ",${no_proxy-},${NO_PROXY-}\"");
    for (String prefix : environment.removedPrefixes()) {
      lines.add(
          "eval \"$(command -p env | command -p sed -n 's/^\\(%s[A-Z0-9_]*\\)=.*/unset \\1/p')\""
              .formatted(prefix));
    }
    environment
        .variables()
        .forEach((name, value) -> lines.add("export " + name + "=" + ShellQuoter.quote(value)));
    return lines.toString();
  }

  /** It runs before each prompt, because a theme may build a new one every time. */
  private String markFunction() {
    return "_lifeboat_mark() { case $PS1 in *%1$s*) ;; *) PS1=%1$s$PS1 ;; esac; }"
        .formatted(ShellQuoter.quote(mark + " "));
  }

  private List<String> fish() throws IOException {
    StringJoiner lines = new StringJoiner("\n");
    for (String prefix : environment.removedPrefixes()) {
      // Erasing a universal variable would change the user's other shells, so this hides it.
      lines.add("for name in (set -nx | string match '%s*'); set -gu $name; end".formatted(prefix));
    }
    environment
        .variables()
        .forEach((name, value) -> lines.add("set -gx " + name + " " + forFish(value)));
    lines.add("set -gx PATH " + forFish(environment.pathPrefix()) + "\"$PATH\"");
    lines.add(
        "test \"$no_proxy\" = '*'; or set -gx no_proxy \"" + LOOPBACK + ",$no_proxy,$NO_PROXY\"");
    lines.add("functions -q fish_prompt; and functions -c fish_prompt _lifeboat_prompt");
    lines.add(
        "function fish_prompt; printf '%s %s' "
            + forFish(mark)
            + " (_lifeboat_prompt | string collect); end");
    return List.of("--init-command", "source " + forFish(write("init.fish", lines.toString())));
  }

  private static String forFish(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }

  /** An encoded command needs no permission to run scripts. */
  private List<String> powerShell(boolean isInteractive) {
    if (!isInteractive) {
      return List.of("-NoProfile", "-Command", "-");
    }
    StringJoiner lines = new StringJoiner("\n");
    environment.removedPrefixes().forEach(prefix -> lines.add("Remove-Item Env:" + prefix + "*"));
    // The plain variable lets the manual's commands work without "env:".
    environment
        .variables()
        .forEach((name, value) ->
            lines.add("$%1$s = $env:%1$s = %2$s".formatted(name, forPowerShell(value))));
    lines.add("$env:PATH = " + forPowerShell(environment.pathPrefix()) + " + $env:PATH");
    lines.add("if ($env:no_proxy -ne '*') { $env:no_proxy = \"" + LOOPBACK + ",$env:no_proxy\" }");
    // In Windows PowerShell, "curl" is another command.
    lines.add("if (Test-Path Alias:curl) { Remove-Item Alias:curl -Force }");
    lines.add("$LifeboatPrompt = $function:prompt");
    lines.add("function prompt { " + forPowerShell(mark + " ") + " + (& $LifeboatPrompt) }");
    return List.of(
        "-NoLogo",
        "-NoExit",
        "-EncodedCommand",
        Base64.getEncoder().encodeToString(lines.toString().getBytes(StandardCharsets.UTF_16LE)));
  }

  /** Typographic quotes end a string too. */
  private static String forPowerShell(String value) {
    return "'" + value.replaceAll("['\\x{2018}-\\x{201b}]", "$0$0") + "'";
  }

  private String write(String name, String... lines) throws IOException {
    return Files.write(folder.resolve(name), List.of(lines)).toString();
  }
}
