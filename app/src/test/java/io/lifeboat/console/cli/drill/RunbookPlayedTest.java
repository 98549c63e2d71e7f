package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.wording.PastedLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the blind cases on etcd through {@code drill --shell}. {@code -Detcd.drills=REGEX} selects
 * some.
 */
@Tag("slow")
@Tag("exclusive")
@EnabledOnOs(OS.LINUX)
@Timeout(1_800)
class RunbookPlayedTest {
  private static final String FINISH =
      "while [ $SECONDS -lt 30 ]; do sleep 1; done; lifeboat task finish now\n";

  @TempDir Path folder;

  @BeforeAll
  static void requirePrograms() {
    Stream.of("etcd", "etcdctl", "strace", "openssl", "curl", "bash", "ps")
        .forEach(Programs::assumeInstalled);
  }

  static String runbook() throws IOException {
    return ShellPlay.runbookFunctions() + ShellPlay.script("follow-runbook.sh");
  }

  @TestFactory
  List<DynamicTest> followingRunbookEarnsFullPoints() throws Exception {
    return playAll(
        _ -> true,
        runbook(),
        (source, result) -> {
          assertThat(result.output())
              .containsPattern("Passed, (\\d+) of \\1")
              .contains("The commands below would", "    $ ");
          assertThat(result.code()).isZero();
          assertThat(
                  PastedLines.mistakesIn(
                      result.output().lines().filter(line -> line.startsWith("    $ ")).toList()))
              .isEmpty();
          if (source.id().endsWith("nospace")) {
            assertThat(result.output()).containsPattern("alarm list\\R.*alarm: ?NOSPACE");
          }
          if (!source.id().endsWith("corrupt-member")) {
            assertThat(result.output()).contains("PAGE");
          } else if (result.output().contains("PAGE")) {
            assertThat(result.output())
                .as("only the computer can page")
                .contains("computer was busy");
          }
          assertThat(result.output().substring(0, result.output().indexOf("Passed, ")))
              .doesNotContain(source.id(), "On call: " + source.title().english());
        });
  }

  @TestFactory
  List<DynamicTest> doingNothingFails() throws Exception {
    return playAll(
        Drill::asksForDiagnosis, FINISH, (_, result) -> ShellPlay.assertNotPassed(result));
  }

  /**
   * The diagnosis is the runbook's, so that only the repair is missing. It comes last, because it
   * can call another team, which would mend the fault during slow restarts.
   */
  @TestFactory
  List<DynamicTest> restartingEveryMemberFails() throws Exception {
    String restart =
        """
        move_leader() { :; }
        answer() {
          for n in n1 n2 n3; do lifeboat member stop $n; lifeboat member start $n; done
          lifeboat task answer "$@"
        """
            + FINISH
            + "exit; }\n";
    return playAll(
        Drill::asksForDiagnosis,
        runbook().replace("\nuntil is_named", "\n" + restart + "until is_named"),
        (_, result) -> ShellPlay.assertNotPassed(result));
  }

  private List<DynamicTest> playAll(
      Predicate<Drill> isChosen, String script, BiConsumer<Drill, EtcdTerminal.Result> check)
      throws IOException {
    Map<String, ShellPlay> plays = new LinkedHashMap<>();
    for (long seed = 0; seed < 100; seed++) {
      Drill source = BuiltInDrills.load(OnCall.IN_TERMINAL.draw(seed).id().replace("on-call-", ""));
      if (isChosen.test(source) && source.id().matches(System.getProperty("etcd.drills", ".*"))) {
        plays.putIfAbsent(
            source.id(),
            new ShellPlay(
                source.id(),
                "on-call --engine etcd --seed " + seed,
                script,
                result -> check.accept(source, result)));
      }
    }
    return ShellPlay.playAll(List.copyOf(plays.values()), folder);
  }
}
