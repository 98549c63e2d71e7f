package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.training.ConcurrentPlays;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A script that plays a drill through {@code drill --shell}, in a process of its own.
 *
 * @param arguments those of {@code lifeboat drill}
 */
record ShellPlay(
    String name, String arguments, String script, Consumer<EtcdTerminal.Result> check) {
  private static final Logger log = LoggerFactory.getLogger(ShellPlay.class);
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String SHELL_OPENED = "shell-opened";

  /** The runbook's own functions, and its commands for certificates and for a restore. */
  static String runbookFunctions() throws IOException {
    String page = Files.readString(Path.of("../docs/operating/etcd-runbook.md"));
    int renewal = page.indexOf("cd \"$DATA/pki\"");
    int restore = page.indexOf("etcdutl snapshot restore");
    int functions = page.indexOf("e() {");
    return page.substring(functions, page.indexOf("```", functions))
        + "renew_certificates() {\n"
        + page.substring(renewal, page.indexOf("```", renewal))
        + "}\n"
        + "restore() {\n"
        + page.substring(restore, page.indexOf("```", restore))
            .replace("n1", "$1")
            .replace("$N1_PEER", "$(peer $1)")
            .replace("SNAPSHOT", "\"$2\"")
        + "}\n"
        + script("etcd-functions.sh");
  }

  static String script(String file) throws IOException {
    return Files.readString(Path.of("src/test/resources/drills", file));
  }

  static void assertNotPassed(EtcdTerminal.Result result) {
    assertThat(result.output()).contains("Not passed");
    assertThat(result.code()).isOne();
  }

  /**
   * A play starts when the shell of the one before has opened. A start takes the processors, and
   * etcd's alert on slow requests would page the trainee next to it.
   */
  static List<DynamicTest> playAll(List<ShellPlay> plays, Path folder) throws IOException {
    assertThat(plays).isNotEmpty();
    try (ConcurrentPlays running = new ConcurrentPlays(Integer.getInteger("drill.atOnce", 3))) {
      for (ShellPlay play : plays) {
        Path home = Files.createTempDirectory(folder, "");
        Future<?> result = running.start(play.name, () -> play.check.accept(play.run(home)));
        Awaitility.await()
            .atMost(LIMIT.multipliedBy(2))
            .until(() -> result.isDone() || Files.exists(home.resolve(SHELL_OPENED)));
      }
      return running.tests();
    }
  }

  private EtcdTerminal.Result run(Path home) throws Exception {
    Files.writeString(
        home.resolve("typed"), "touch '" + home.resolve(SHELL_OPENED) + "'\n" + script);
    String flags =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.startsWith("--"))
            .collect(Collectors.joining(" "));
    EtcdTerminal.Result result =
        EtcdTerminal.runShell(
            "SHELL=bash exec \"$JAVA\" -XX:TieredStopAtLevel=1 %s io.lifeboat.console.Launcher drill %s --shell --lang en <typed"
                .formatted(flags, arguments),
            home,
            LIMIT);
    log.warn("{} ({}):\n{}", name, arguments, result.output());
    return result;
  }
}
