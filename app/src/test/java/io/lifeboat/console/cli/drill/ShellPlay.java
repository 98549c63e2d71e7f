package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.etcd.EtcdTerminal;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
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
  static void playAll(List<ShellPlay> plays, Path folder) throws IOException {
    assertThat(plays).isNotEmpty();
    Map<ShellPlay, Future<EtcdTerminal.Result>> results = new LinkedHashMap<>();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Integer.getInteger("drill.atOnce", 3))) {
      for (ShellPlay play : plays) {
        Path home = Files.createTempDirectory(folder, "");
        Future<EtcdTerminal.Result> result = pool.submit(() -> play.run(home));
        results.put(play, result);
        Awaitility.await()
            .atMost(LIMIT.multipliedBy(2))
            .until(() -> result.isDone() || Files.exists(home.resolve(SHELL_OPENED)));
      }
    }
    SoftAssertions.assertSoftly(softly ->
        results.forEach((play, result) ->
            softly
                .assertThatCode(() -> play.check.accept(result.get()))
                .as(play.name)
                .doesNotThrowAnyException()));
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
