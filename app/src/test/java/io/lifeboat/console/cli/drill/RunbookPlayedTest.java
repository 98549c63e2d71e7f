package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays the blind cases on etcd through {@code drill --shell}. {@code -Detcd.drills=REGEX} selects
 * some.
 */
@Tag("slow")
@Tag("exclusive")
@EnabledOnOs(OS.LINUX)
@Timeout(1_800)
class RunbookPlayedTest {
  private static final Logger log = LoggerFactory.getLogger(RunbookPlayedTest.class);
  private static final String FINISH =
      "while [ $SECONDS -lt 30 ]; do sleep 1; done; lifeboat task finish now\n";

  @TempDir Path folder;

  @BeforeAll
  static void requirePrograms() {
    Stream.of("etcd", "etcdctl", "strace", "openssl", "curl", "bash", "ps")
        .forEach(Programs::assumeInstalled);
  }

  /** The runbook's own functions and commands for certificates, and the script that follows it. */
  private static String runbook() throws IOException {
    String page = Files.readString(Path.of("../docs/operating/etcd-runbook.md"));
    int renewal = page.indexOf("cd $LIFEBOAT_DATA/pki");
    return page.substring(page.indexOf("e() {"), page.indexOf("lifeboat task ack"))
        + "renew_certificates() {\n"
        + page.substring(renewal, page.indexOf("```", renewal))
        + "}\n"
        + Files.readString(Path.of("src/test/resources/drills/follow-runbook.sh"));
  }

  @Test
  void followingRunbookEarnsFullPoints() throws Exception {
    playAll(
        _ -> true,
        runbook(),
        (source, result) -> {
          assertThat(result.output())
              .containsPattern("Passed, (\\d+) of \\1")
              .contains("The commands below would", "    $ ");
          assertThat(result.code()).isZero();
          assertThat(result.output().contains("PAGE"))
              .as(result.output())
              .isEqualTo(!source.id().endsWith("corrupt-member"));
          assertThat(result.output().substring(0, result.output().indexOf("Passed, ")))
              .doesNotContain(source.id(), "On call: " + source.title().english());
        });
  }

  @Test
  void doingNothingFails() throws Exception {
    playAll(Drill::asksForDiagnosis, FINISH, RunbookPlayedTest::assertFailed);
  }

  /** The diagnosis is the runbook's, so that only the repair is missing. */
  @Test
  void restartingEveryMemberFails() throws Exception {
    String restart =
        """
        move_leader() { :; }
        answer() {
          lifeboat task answer "$@"
          for n in n1 n2 n3; do lifeboat member stop $n; lifeboat member start $n; done
        """
            + FINISH
            + "exit; }\n";
    playAll(
        Drill::asksForDiagnosis,
        runbook().replace("\npage=", "\n" + restart + "page="),
        RunbookPlayedTest::assertFailed);
  }

  private static void assertFailed(Drill source, EtcdTerminal.Result result) {
    assertThat(result.output()).as(source.id()).contains("Not passed");
    assertThat(result.code()).isOne();
  }

  private void playAll(
      Predicate<Drill> isChosen, String script, BiConsumer<Drill, EtcdTerminal.Result> check) {
    Map<Drill, Future<EtcdTerminal.Result>> plays = new LinkedHashMap<>();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Integer.getInteger("drill.atOnce", 3))) {
      for (long seed = 0; seed < 100; seed++) {
        long drawn = seed;
        Drill source =
            BuiltInDrills.load(OnCall.IN_TERMINAL.draw(seed).id().replace("on-call-", ""));
        if (isChosen.test(source)
            && source.id().matches(System.getProperty("etcd.drills", ".*"))
            && plays.keySet().stream().noneMatch(each -> each.id().equals(source.id()))) {
          plays.put(source, pool.submit(() -> play(drawn, script)));
        }
      }
    }
    assertThat(plays).isNotEmpty();
    SoftAssertions.assertSoftly(
        softly ->
            plays.forEach(
                (source, play) ->
                    softly
                        .assertThatCode(() -> check.accept(source, play.get()))
                        .as(source.id())
                        .doesNotThrowAnyException()));
  }

  private EtcdTerminal.Result play(long seed, String script) throws Exception {
    Path home = Files.createDirectory(folder.resolve(Long.toString(seed)));
    Files.writeString(home.resolve("typed"), script);
    String flags =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.startsWith("--"))
            .collect(Collectors.joining(" "));
    EtcdTerminal.Result result =
        EtcdTerminal.runShell(
            "SHELL=bash exec \"$JAVA\" -XX:TieredStopAtLevel=1 "
                + flags
                + " io.lifeboat.console.Launcher drill on-call --engine etcd --shell --lang en"
                + " --seed "
                + seed
                + " <typed",
            home,
            Duration.ofMinutes(5));
    log.warn("Seed {}:\n{}", seed, result.output());
    return result;
  }
}
