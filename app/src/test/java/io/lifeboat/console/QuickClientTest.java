package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.terminal.TerminalSocket;
import io.lifeboat.console.cli.CommandRun;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The portable script with a real JDK, after its first commands have made their start cache. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("integration")
class QuickClientTest {
  @TempDir private static Path home;

  @BeforeAll
  @Timeout(300)
  static void installAndUse() throws Exception {
    Path lib = home.resolve("my archive/lib");
    LauncherScriptTest.copy("packaging/portable", home.resolve("my archive"));
    LauncherScriptTest.copy("launcher", lib);
    Files.writeString(lib.resolve("lifeboat.args"), "-XX:TieredStopAtLevel=1");
    int modules = 0;
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      if (entry.endsWith(".jar")) {
        Files.createSymbolicLink(lib.resolve(path.getFileName()), path);
      } else if (path.endsWith("classes")) {
        // A start cache takes classes only from jars.
        String jar = lib.resolve("app-" + modules++ + ".jar").toString();
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output);
        int code =
            ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(printer, printer, "c0f", jar, "-C", entry, ".");
        assertThat(code).as(output.toString()).isZero();
      }
    }
    run("lifeboat status & lifeboat status; wait");
    awaitCache();
  }

  private static void awaitCache() {
    await()
        .untilAsserted(
            () -> assertThat(run("ls lifeboat/client")).matches("(\\d+\\.aot)\n\\1\\.sum\n"));
  }

  private static String run(String script) throws Exception {
    String prologue =
        """
        export JAVA_HOME="${JAVA%/bin/java}" LC_ALL=C.UTF-8
        lifeboat() { 'my archive/lifeboat' --lang en "$@"; }
        """;
    return EtcdTerminal.runShell(prologue + script, home, Duration.ofMinutes(2)).output();
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "put k v", "get k", "do kill n1", "env", "member kill n1"})
  void commandTakesItsClassesFromSmallCache(String line) throws Exception {
    try (var _ = TerminalSocket.stub(home.resolve("lifeboat"), EngineKind.ETCD)) {
      assertThat(run("export LIFEBOAT_JAVA_OPTS=-Xlog:class+load:file=loaded; lifeboat " + line))
          .doesNotContain("ClassNotFound", "NoClassDef");
    }

    List<String> loaded = Files.readAllLines(home.resolve("loaded"));
    assertThat(loaded)
        .anyMatch(each -> each.endsWith(".WordChannel source: shared objects file"))
        .noneMatch(each -> each.contains(" javafx.") || each.contains(" io.atomix."));
    // JDK 25 caches no class files as old as those of picocli.
    assertThat(loaded)
        .filteredOn(each -> each.endsWith(".jar") && !each.contains(" picocli."))
        .hasSizeLessThan(100);
  }

  /** Asking for help builds every command, and so shows a jar that the short class path lacks. */
  @ParameterizedTest
  @ValueSource(strings = {"do --help", "env --shell x", "member start n0", "get --form n1 k"})
  void helpAndMistakesAreThoseOfUsualStart(String line) throws Exception {
    CommandRun usual = CommandRun.of(line.split(" "));
    assertThat(run("lifeboat " + line + "; echo $?"))
        .isEqualTo(usual.output() + usual.code() + "\n");
  }

  @Test
  void damagedCacheIsLeftAsideAndMadeAgain() throws Exception {
    String expected = run("lifeboat status; echo $?");
    String damage =
        """
        cache=$(ls lifeboat/client/*.aot); half=$(($(wc -c <"$cache") / 8192)); chmod u+w "$cache"
        dd if=/dev/zero of="$cache" bs=4096 seek=$half count=$half conv=notrunc status=none
        """;

    assertThat(run(damage + "lifeboat status; echo $?")).isEqualTo(expected);

    await().until(() -> run("cd lifeboat/client; cksum <$(ls *.aot) | cmp - *.sum").isEmpty());
    awaitCache();
    commandTakesItsClassesFromSmallCache("status");
  }

  @Test
  void worksWithUnwritableCacheOrAnotherCollector() throws Exception {
    String expected = run("lifeboat status");
    assertThat(run("export XDG_CACHE_HOME=/dev/null; lifeboat status")).isEqualTo(expected);
    assertThat(run("export LIFEBOAT_JAVA_OPTS=-XX:+UseG1GC; lifeboat status")).isEqualTo(expected);
  }
}
