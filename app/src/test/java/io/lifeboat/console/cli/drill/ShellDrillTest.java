package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.Launcher;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.cli.CommandRun;
import io.lifeboat.console.cli.common.ShellQuoter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lifeboat drill --shell} as a process, without JavaFX. */
@Tag("integration")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class ShellDrillTest {
  @TempDir Path home;
  private Process process;

  private void start(boolean onTerminal, String... arguments) throws IOException {
    Programs.assumeInstalled("bash");
    assumeTrue(CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty(), "no etcd");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-Duser.home=" + home, Launcher.class.getName()));
    command.addAll(List.of("drill", "etcd-dead-member", "--shell"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    if (onTerminal) {
      Programs.assumeInstalled("script");
      builder.command(
          // Tests that run in the background, or under nohup, inherit ignored signals.
          "env",
          "--default-signal",
          "script",
          "-qefc",
          command.stream().map(ShellQuoter::quote).collect(Collectors.joining(" ", "exec ", "")),
          "/dev/null");
    }
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .filter(entry -> !entry.contains("openjfx"))
            .collect(Collectors.joining(":"));
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder
        .environment()
        .putAll(Map.of("HOME", home.toString(), "CLASSPATH", classPath, "ETCDCTL_API", "2"));
    process = builder.redirectOutput(home.resolve("out").toFile()).start();
  }

  private void type(String keys) throws IOException {
    process.outputWriter().append(keys).flush();
  }

  private String output() throws IOException {
    return new String(Files.readAllBytes(home.resolve("out")), StandardCharsets.UTF_8);
  }

  private void awaitOutput(String text) {
    await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> assertThat(output()).contains(text));
  }

  private String printed(String label) throws IOException {
    return Pattern.compile(label + "([/\\d]\\S*)")
        .matcher(output())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  @AfterEach
  void end() throws InterruptedException {
    if (process != null) {
      process.destroy();
      process.waitFor();
    }
  }

  @Test
  void scriptThatEndsWithTheRepairPasses() throws Exception {
    Programs.assumeInstalled("etcdctl");
    start(false, "--name=Ada");
    type(
        """
        e="etcdctl --endpoints=$N1_CLIENT"
        lifeboat task
        until $e member remove $($e member list | grep ' n3,' | cut -d, -f1); do sleep 1; done
        until $e member add n4 --peer-urls=$N4_PEER; do sleep 1; done
        lifeboat member start n4 --initial-cluster-state=existing
        exit 7
        """);

    assertThat(process.waitFor()).as(output()).isZero();
    assertThat(output()).containsSubsequence("TASK", "Tasks", "Passed, ", "The rule", "N3_ID");
    Path recording = Path.of(printed("Recording: "));
    assertThat(output()).contains(CommandRun.of("score", recording.toString()).output());
    assertThat(DrillHistory.in(recording.getParent().getParent()).load().done())
        .singleElement()
        .matches(attempt -> attempt.wasPassed() && "Ada".equals(attempt.name()));
  }

  @Test
  @Tag("slow")
  void signalKeysSpareTheCluster() throws Exception {
    start(true, "--lang=zh");
    awaitOutput("(演练) ");
    for (int key : List.of(3, 26, 28)) {
      type("sh -c 'echo job-$0; exec sleep 600' " + key + "\n");
      awaitOutput("job-" + key);
      int prompts = output().lastIndexOf("(演练) ");
      type(Character.toString(key));
      await().atMost(Duration.ofMinutes(1)).until(() -> output().lastIndexOf("(演练) ") > prompts);
    }
    type("lifeboat task; kill -9 $$\n");
    awaitOutput("Ctrl+C");
    type("\3");

    assertThat(process.waitFor()).as(output()).isOne();
    assertThat(output()).contains("用法：lifeboat task");
    assertThat(CommandRun.of("score", printed("录像：")).output())
        .contains("Clients are served (met)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hang-up", "terminate", "kill"})
  @Tag("slow")
  void noProcessOutlivesLifeboat(String how) throws Exception {
    start(how.equals("hang-up"));
    awaitOutput("finishes the drill");
    type(
        "(trap '' HUP; sleep 600 & echo orphan=$!); echo folder=$LIFEBOAT_SHELL; sh -c 'echo"
            + " job-$0; exec sleep 600' runs\n");
    awaitOutput("job-runs");
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    all.add(ProcessHandle.of(Long.parseLong(printed("orphan="))).orElseThrow());

    if (how.equals("terminate")) {
      process.toHandle().destroy();
    } else {
      process.toHandle().destroyForcibly();
    }

    // A zombie has no command, and a container may have no process that collects it.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(all).noneMatch(each -> each.info().command().isPresent()));
    assertThat(Path.of(printed("folder="))).doesNotExist();
  }
}
