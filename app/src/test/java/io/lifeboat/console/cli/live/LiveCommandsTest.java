package io.lifeboat.console.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.terminal.TerminalService;
import io.lifeboat.console.application.terminal.TerminalService.Restriction;
import io.lifeboat.console.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LiveCommandsTest {
  @Test
  void screenGetsValueWithoutControls() {
    StringWriter out = new StringWriter();
    ReplyPrinter.print(
        new TerminalReply(Result.VALUE, "\033[2J", List.of()),
        new Terminal(new PrintWriter(out), new PrintWriter(Writer.nullWriter())),
        true);
    assertThat(out.toString()).contains("[2J").doesNotContain("\033");
  }

  @Test
  @Tag("slow")
  @DisabledOnOs(OS.WINDOWS)
  void scriptGetsValuesUnchangedAndExitCodes(@TempDir Path home) throws Exception {
    String script =
        """
        lifeboat() { "$JAVA" -XX:TieredStopAtLevel=1 io.lifeboat.console.Launcher --lang en "$@"; }
        echo two words > file
        value=$(printf -- '-a\\n\\033b')
        lifeboat put -- @file "$value" > /dev/null
        [ "$(lifeboat get @file --from n1 2> note)" = "$value" ] && grep -c stale note
        for words in 'get other' 'do start n1' 'do kil'; do lifeboat $words 2> note; echo $?; done
        lifeboat do --help | grep -c 'kill target durationMs'
        """;

    assertThat(run(script, home)).containsExactly("1", "5", "1", "2", "1");
  }

  @Test
  @Tag("integration")
  @EnabledOnOs(OS.LINUX)
  void textIsKeptWithoutLocale(@TempDir Path home) throws Exception {
    String script =
        """
        lifeboat() { "$JAVA" -XX:TieredStopAtLevel=1 $FLAG io.lifeboat.console.Launcher "$@"; }
        key=$(printf '\\344\\270\\212 a=b')
        value=$(printf ' "\\346\\265\\267\\342\\200\\246"\\n\\357\\277\\275 ')
        export LC_ALL=POSIX
        mkdir "$key" && cd "$key"
        lifeboat put "$key" "$value" > /dev/null
        lifeboat put "$(printf 'caf\\351')" 1 2>&1
        export LC_ALL=xx_XX.UTF-8
        lifeboat get "$(printf '\\344\\270\\213 a=b')" 2> note; echo $?
        [ "$(FLAG=-Dstdout.encoding=ISO-8859-1 lifeboat get "$key")" = "$value" ] && echo kept
        """;

    assertThat(run(script, home))
        .filteredOn(line -> !line.contains("setlocale"))
        .containsExactly("lifeboat: Argument 2 is not valid UTF-8 text.", "5", "kept");
  }

  @Test
  @Tag("integration")
  @DisabledOnOs(OS.WINDOWS)
  void redirectedOutputIsUtf8WhateverTheCodePage(@TempDir Path home) throws Exception {
    String script =
        """
        MAIN=io.lifeboat.console.Launcher
        FLAGS="-XX:TieredStopAtLevel=1 -Dstdout.encoding=Cp1252 -Dstderr.encoding=GBK"
        lifeboat() { "$JAVA" --enable-native-access=ALL-UNNAMED $FLAGS $MAIN "$@"; }
        lifeboat new drill --lang zh > mine.json
        lifeboat new drill --lang zh --out saved.json > /dev/null
        cmp mine.json saved.json
        lifeboat new drill --lang zh --out saved.json 2>&1 || true
        """;

    assertThat(run(script, home)).containsExactly("lifeboat: saved.json 已存在，未被替换。");
  }

  private static List<String> run(String script, Path home) throws Exception {
    try (Cluster cluster = new EmbeddedCluster(ClusterConfig.defaults(1).withSize(1));
        ConsoleStore store = ConsoleStore.of(cluster);
        var _ =
            new TerminalService(cluster, store, (ClientPort) cluster, () -> Restriction.NONE)
                .listen(home.resolve("lifeboat"))) {
      cluster.start().toCompletableFuture().join();
      return EtcdTerminal.runShell(script, home, Duration.ofMinutes(2)).output().lines().toList();
    }
  }
}
