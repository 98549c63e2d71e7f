package io.lifeboat.console.wording;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.http.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds what goes wrong when people paste printed commands into an interactive zsh or bash. */
public final class PastedLines {
  /** The variables that hold paths. {@code ${CERT:+…}} only asks whether one is set. */
  static final String PATH_VARIABLE =
      "\\$\\{?(LIFEBOAT_DATA|CACERT|CERT|KEY|PWD|TMPDIR|\\w*HOME)\\b(?!:\\+)";

  /** etcdctl gives up after five seconds, but the member goes on, and may be blocked meanwhile. */
  static final String WITHOUT_TIMEOUT =
      "^(?!.*--command-timeout).*(\\bdefrag\\b|--physical|endpoint hashkv)";

  private static final Pattern QUOTED = Pattern.compile("\\\\.|'[^']*'|\"(\\\\.|[^\"\\\\])*\"");

  /** They apply to a line in which each quoted part is {@code ""}. */
  private static final List<Map.Entry<String, Pattern>> RULES =
      List.of(
          rule("comment", "(^|[\\s;&|])#"),
          rule("unquoted path", PATH_VARIABLE),
          rule("placeholder that redirects", "<[\\w-]+>"),
          rule("curl through a proxy", "\\bcurl(\\.exe)? (?![^|;]*--noproxy)"),
          rule("long operation without a timeout", WITHOUT_TIMEOUT),
          rule(
              "several members at once",
              "^(?!.*--endpoints=(\\$N\\d_CLIENT|\\w+_URL)"
                  + " ).*\\bdefrag\\b|\\bdefrag\\b.*--cluster"),
          rule("deletion", "\\brm -\\w*r"));

  /** No program is found, so each command only prints its arguments, after {@code >}. */
  private static final String STUBS =
      """
      PS1= PS2= PATH=/nonexistent; exec 3>&1
      called() { local words; printf -v words ' [%s]' "$@"; printf '>%s\\n' "$words" >&3; }
      command_not_found_handle() { called "$@"; }
      command_not_found_handler() { called "$@"; }
      for name in ./lifeboat ./mvnw cd echo exit kill source test; do
        eval "function $name { called $name \\"\\$@\\"; }"
      done
      LIFEBOAT_DATA="$HOME/etcd lab"
      CACERT="$LIFEBOAT_DATA/ca.crt" CERT="$LIFEBOAT_DATA/client.crt" KEY="$LIFEBOAT_DATA/client.key"
      for n in 1 2 3 4 5 6 7 8 9; do eval "N${n}_CLIENT=client$n N${n}_PEER=peer$n"; done
      ENDPOINTS=client1,client2 LIFEBOAT_CLUSTER=n1=peer1,n2=peer2
      """;

  /** An interactive shell announces the start and the end of a command in the background. */
  private static final Pattern JOB_NOTICE =
      Pattern.compile("(?i)^\\[\\d+] *[-+]? +(\\d+$|(\\d+ )?done )");

  private static final String NEXT = "@next";

  private PastedLines() {}

  private static Map.Entry<String, Pattern> rule(String mistake, String pattern) {
    return Map.entry(mistake, Pattern.compile(pattern));
  }

  /** The mistakes that show without a shell, each as "mistake: line". It starts no process. */
  public static List<String> mistakesIn(List<String> lines) {
    List<String> mistakes = new ArrayList<>();
    for (String line : lines) {
      String bare = QUOTED.matcher(line).replaceAll("\"\"");
      RULES.stream()
          .filter(rule -> rule.getValue().matcher(bare).find())
          .forEach(rule -> mistakes.add(rule.getKey() + ": " + line));
    }
    return mistakes;
  }

  /**
   * Pastes all blocks into one bash, and returns those about which it complains. Only a program
   * that is named by its path would really run.
   *
   * @param folder the shell's home and working directory, with the files that patterns must match
   */
  public static List<String> refusedByBash(List<String> blocks, Path folder)
      throws IOException, InterruptedException {
    List<List<String>> bash = pasteIntoBash(blocks, folder);
    return IntStream.range(0, blocks.size())
        .filter(i -> !bash.get(i).stream().allMatch(line -> line.startsWith("> [")))
        .mapToObj(i -> blocks.get(i) + "\nbash: " + bash.get(i))
        .toList();
  }

  /** The same for the blocks of which zsh makes other commands or arguments than bash. */
  public static List<String> differentInZsh(List<String> blocks, Path folder)
      throws IOException, InterruptedException {
    List<List<String>> zsh =
        paste(blocks, folder, "zsh", "-f", "+Z", "+o", "promptcr", "+o", "promptsp");
    List<List<String>> bash = pasteIntoBash(blocks, folder);
    return IntStream.range(0, blocks.size())
        .filter(i -> !zsh.get(i).equals(bash.get(i)))
        .mapToObj(i -> blocks.get(i) + "\nzsh: " + zsh.get(i) + "\nbash: " + bash.get(i))
        .toList();
  }

  private static List<List<String>> pasteIntoBash(List<String> blocks, Path folder)
      throws IOException, InterruptedException {
    return paste(blocks, folder, "bash", "--norc", "--noediting");
  }

  /** The output of each block, sorted, because the commands of a pipeline run side by side. */
  private static List<List<String>> paste(List<String> blocks, Path folder, String... shell)
      throws IOException, InterruptedException {
    Programs.assumeInstalled(shell[0]);
    // An interactive shell would take over the terminal in which the tests run.
    Programs.assumeInstalled("setsid");
    String next = "\nwait\nprintf '\\n" + NEXT + "\\n'\n";
    Path input =
        Files.writeString(
            folder.resolve("pasted"), STUBS + next + String.join(next, blocks) + next);
    Path output = folder.resolve("printed");
    ProcessBuilder builder =
        new ProcessBuilder(
                Stream.of(List.of("setsid"), List.of(shell), List.of("-i"))
                    .flatMap(List::stream)
                    .toList())
            .directory(folder.toFile())
            .redirectInput(input.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(Map.of("HOME", folder.toString(), "LC_ALL", "C.UTF-8"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(1))).isTrue();
    } finally {
      process.destroyForcibly();
    }
    String[] parts = Files.readString(output).split("\n" + NEXT + "\n", -1);
    assertThat(parts.length)
        .as(() -> "A block leaves a quote or a loop open:\n" + String.join("\n", parts))
        .isEqualTo(blocks.size() + 2);
    return Stream.of(parts)
        .skip(1)
        .map(part -> part.lines().filter(JOB_NOTICE.asPredicate().negate()).sorted().toList())
        .toList();
  }
}
