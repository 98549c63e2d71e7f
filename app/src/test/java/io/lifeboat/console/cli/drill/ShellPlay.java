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

  /** The runbook's own functions, and its commands for certificates. */
  static String runbookFunctions() throws IOException {
    String page = Files.readString(Path.of("../docs/operating/etcd-runbook.md"));
    int renewal = page.indexOf("cd $LIFEBOAT_DATA/pki");
    return page.substring(page.indexOf("e() {"), page.indexOf("lifeboat task ack"))
        + "renew_certificates() {\n"
        + page.substring(renewal, page.indexOf("```", renewal))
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

  static void playAll(List<ShellPlay> plays, Path folder) {
    assertThat(plays).isNotEmpty();
    Map<ShellPlay, Future<EtcdTerminal.Result>> results = new LinkedHashMap<>();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Integer.getInteger("drill.atOnce", 3))) {
      plays.forEach(play -> results.put(play, pool.submit(() -> play.run(folder))));
    }
    SoftAssertions.assertSoftly(
        softly ->
            results.forEach(
                (play, result) ->
                    softly
                        .assertThatCode(() -> play.check.accept(result.get()))
                        .as(play.name)
                        .doesNotThrowAnyException()));
  }

  private EtcdTerminal.Result run(Path folder) throws Exception {
    Path home = Files.createTempDirectory(folder, "");
    Files.writeString(home.resolve("typed"), script);
    String flags =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.startsWith("--"))
            .collect(Collectors.joining(" "));
    EtcdTerminal.Result result =
        EtcdTerminal.runShell(
            "SHELL=bash exec \"$JAVA\" -XX:TieredStopAtLevel=1 %s io.lifeboat.console.Launcher drill %s --shell --lang en <typed"
                .formatted(flags, arguments),
            home,
            Duration.ofMinutes(5));
    log.warn("{} ({}):\n{}", name, arguments, result.output());
    return result;
  }
}
